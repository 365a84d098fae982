#!/bin/bash
# depot.sh FOLDER ASSETS DEBIAN RELEASE...
# Makes what a machine without the internet needs for kubeadm: for each release its images, and a signed archive as pkgs.k8s.io has one for
# each minor release. Beside each InRelease lies one whose key has expired. DEBIAN is the root of a lab's machine.
set -euo pipefail
depot=$1 assets=$2 debian=$3
shift 3
work=$(mktemp -d)
export GNUPGHOME=$work/keys
trap 'gpgconf --kill gpg-agent; rm -rf "$work"' EXIT
mkdir -p "$depot" && mkdir -m 700 "$GNUPGHOME"

long_ago=--faked-system-time=20200101T000000
gpg --batch --quiet --passphrase '' --quick-generate-key current ed25519 sign never
gpg --batch --quiet --passphrase '' $long_ago --quick-generate-key expired ed25519 sign 1y
gpg --export > "$depot/key.gpg"

# add_layer NAME FILE...: the files, in /usr/bin of a layer
add_layer() {
  mkdir -p "$work/layer/usr/bin"
  cp --preserve=links,mode "${@:2}" "$work/layer/usr/bin"
  tar -C "$work/layer" -cf "$work/image/$1.tar" .
  rm -r "$work/layer"
  sha256sum < "$work/image/$1.tar" | cut -d ' ' -f 1 > "$work/$1.sum"
}

# The format of 'docker save'. Every image has sleep and iptables with their libraries, and one more layer.
add_images() {
  local release=$1 image layer command entries=() file
  mkdir -p "$work/image" "$work/layer"
  for file in $(chroot "$debian" sh -c 'ls /usr/lib/*/xtables/*.so; ldd /usr/sbin/xtables-nft-multi /usr/bin/sleep /usr/lib/*/xtables/*.so' \
    | grep -o '/[^ :]*' | sort -u); do
    mkdir -p "$work/layer${file%/*}"
    chroot "$debian" cat "$file" | install /dev/stdin "$work/layer$file"
  done
  mkdir -p "$work/layer/usr/bin"
  for file in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "$work/layer/usr/bin/$file"; done
  add_layer base "$debian/usr/sbin/xtables-nft-multi" "$debian/usr/bin/sleep"
  # kubeadm starts kube-proxy by its whole path.
  mkdir -p "$work/layer/usr/local" && ln -s ../bin "$work/layer/usr/local/bin"
  add_layer kube "$assets/$release"/kube-*
  add_layer other "$assets"/etcd/etcd{,ctl} "$assets/dns/coredns"
  for image in $("$assets/$release/kubeadm" config images list --kubernetes-version "$release"); do
    case $image in
      */pause:*) layer=other command='"sleep", "infinity"' ;;
      */kube-proxy:*) layer=kube command='"kube-proxy"' ;;
      */kube-*) layer=kube command= ;;
      *) layer=other command='"coredns"' ;;
    esac
    file=${#entries[@]}.json
    printf '{"os": "linux", "architecture": "%s", "author": "%s", "config": {"Env": ["PATH=/usr/bin"], "Entrypoint": [%s]},
      "rootfs": {"type": "layers", "diff_ids": ["sha256:%s", "sha256:%s"]}}' \
      "$(dpkg --print-architecture)" "$image" "$command" "$(cat "$work/base.sum")" "$(cat "$work/$layer.sum")" > "$work/image/$file"
    entries+=("{\"Config\": \"$file\", \"RepoTags\": [\"$image\"], \"Layers\": [\"base.tar\", \"$layer.tar\"]}")
  done
  (IFS=,; echo "[${entries[*]}]") > "$work/image/manifest.json"
  (cd "$work/image" && tar -cf "$depot/images-$release.tar" -- *)
  rm -r "$work/image"
}

# Whatever a package has besides its program.
furnish() {
  local units=$2/usr/lib/systemd/system
  case $1 in
    kubelet)
      mkdir -p "$units" "$2/etc/kubernetes/manifests"
      printf '[Service]\nExecStart=/usr/bin/kubelet\nRestart=always\nRestartSec=10\n[Install]\nWantedBy=multi-user.target\n' > "$units/kubelet.service"
      ;;
    kubeadm)
      mkdir -p "$units/kubelet.service.d"
      cat > "$units/kubelet.service.d/10-kubeadm.conf" <<'END'
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
  --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf $KUBELET_KUBEADM_ARGS
END
      ;;
  esac
}

add_archive() {
  local release=$1 name tree control file
  mkdir -p "$depot/core/${release%.*}/deb" && cd "$_"
  for name in kubeadm kubelet kubectl; do
    tree=$work/$name file=$name.deb
    control="Package: $name"$'\n'"Version: ${release#v}-1.1"$'\nArchitecture: all\nMaintainer: nobody\nDescription: for tests'
    install -D "$assets/$release/$name" "$tree/usr/bin/$name"
    install -d "$tree/DEBIAN" && echo "$control" > "$tree/DEBIAN/control"
    furnish $name "$tree"
    dpkg-deb --root-owner-group -Znone --build "$tree" "$file" > /dev/null
    rm -r "$tree"
    printf '%s\nFilename: %s\nSize: %s\nSHA256: %s\n\n' "$control" "$file" "$(wc -c < $file)" "$(sha256sum < $file | cut -d ' ' -f 1)"
  done > Packages
  printf 'Origin: tests\nDate: Wed, 01 Jan 2020 00:00:00 UTC\nSHA256:\n %s %s Packages\n' \
    "$(sha256sum < Packages | cut -d ' ' -f 1)" "$(wc -c < Packages)" > "$work/Release"
  gpg --batch --quiet --local-user current --clearsign --output InRelease "$work/Release"
  gpg --batch --quiet --local-user expired ${long_ago/0101/0201} --clearsign --output InRelease.expired "$work/Release"
}

for release; do
  add_images "$release"
  add_archive "$release"
done
touch "$depot/complete"
