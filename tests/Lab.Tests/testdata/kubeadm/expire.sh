#!/bin/bash
# Lets every certificate of this machine expire now, as a year would. The key of the cluster's CA is in /root/ca.key.
set -euo pipefail
shopt -s nullglob
pki=/etc/kubernetes/pki

# expired CERTIFICATE-OF-CA KEY-OF-CA KEY: from standard input to standard output
expired() {
  openssl x509 -x509toreq -key "$3" -copy_extensions copy | openssl x509 -req -copy_extensions copy -CA "$1" -CAkey "$2" -days 0 -set_serial $RANDOM
}

for file in $pki/apiserver*.crt $pki/front-proxy-client*.crt $pki/etcd/[hps]*.crt /var/lib/kubelet/pki/kubelet-client-current.pem; do
  case $file in
    */etcd/*|*-etcd-*) signer=($pki/etcd/ca.{crt,key}) ;;
    */front-proxy-*) signer=($pki/front-proxy-ca.{crt,key}) ;;
    *) signer=($pki/ca.crt /root/ca.key) ;;
  esac
  key=${file/%.crt/.key}
  text=$(expired "${signer[@]}" "$key" < "$file" && sed -n '/BEGIN.*KEY/,/END.*KEY/p' "$file")
  echo "$text" > "$file"
done

for file in $(grep -l client-certificate-data /etc/kubernetes/*.conf); do
  sed -n 's/.*client-key-data: //p' "$file" | base64 -d > /root/login.key
  data=$(sed -n 's/.*client-certificate-data: //p' "$file" | base64 -d | expired $pki/ca.crt /root/ca.key /root/login.key | base64 -w 0)
  sed -i "s#client-certificate-data: .*#client-certificate-data: $data#" "$file"
done
rm -f /root/ca.key /root/login.key
