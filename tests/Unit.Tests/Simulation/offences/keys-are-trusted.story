cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend copy c0 /etc/etcd/pki/peer.pem /etc/kubernetes/pki/apiserver.pem
+0s offend copy c0 /etc/etcd/pki/peer-key.pem /etc/kubernetes/pki/apiserver-key.pem
breaks KeysAreTrusted
