#!/bin/bash
# machine.sh RELEASE: what an owner does on a new machine before 'kubeadm init' or 'join'. The depot is in containerd's folder.
set -euo pipefail
release=$1 depot=/var/lib/containerd/depot
own=$(ip -4 -o address show | sed -nE 's#.* 10\.240\.0\.([0-9]+)/.*#\1#p')

tar -C /usr --no-same-owner -xf /srv/releases/github.com/containerd/containerd/releases/download/*/*.tar.gz
install -D -t /opt/cni/bin /usr/lib/cni/{bridge,host-local,loopback}
mkdir -p /etc/containerd /etc/cni/net.d
cat > /etc/containerd/config.toml <<END
version = 3
[plugins."io.containerd.cri.v1.runtime"]
restrict_oom_score_adj = true
[plugins."io.containerd.cri.v1.images".pinned_images]
sandbox = "$(tar -xOf "$depot/images-$release.tar" manifest.json | grep -o '[^"]*/pause:[^"]*')"
END
printf '[Service]\nType=notify\nExecStart=/usr/bin/containerd\nKillMode=process\nDelegate=yes\nRestart=always\n[Install]\nWantedBy=multi-user.target\n' \
  > /etc/systemd/system/containerd.service

# The pods of the machine 10.240.0.N have 10.244.N.0/24.
cat > /etc/cni/net.d/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods",
 "plugins": [{"type": "bridge", "isDefaultGateway": true, "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "10.244.$own.0/24"}}]}
END
{
  printf '[Unit]\nAfter=network-online.target\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=sysctl net.ipv4.ip_forward=1\n'
  for other in 10 11 12 20 21; do
    [ $other = "$own" ] || echo "ExecStart=ip route replace 10.244.$other.0/24 via 10.240.0.$other"
  done
  printf '[Install]\nWantedBy=multi-user.target\n'
} > /etc/systemd/system/pod-routes.service
systemctl enable --now containerd pod-routes
for images in "$depot"/images-*.tar; do ctr --namespace k8s.io images import --local "$images"; done

echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/tests
: > /etc/apt/sources.list
install -D -m 644 "$depot/key.gpg" /etc/apt/keyrings/kubernetes.gpg
echo "deb [signed-by=/etc/apt/keyrings/kubernetes.gpg] file:$depot/core/${release%.*}/deb/ /" > /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install --yes kubeadm kubelet kubectl
apt-mark hold kubeadm kubelet kubectl
systemctl enable kubelet
