#!/usr/bin/env bash
# eng/try-arm64.sh   boots Debian's kernel for arm64 in an emulator without a network, with the files of Daytwo's image for arm64, and tries
# there: the version, a backup of an etcd, and the agent. Part of './test long'.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
. "$root/eng/cross.sh"
command -v qemu-system-aarch64 >/dev/null && command -v cpio >/dev/null || from_debian qemu-system-aarch64 qemu-system-arm cpio
program=$("$root/eng/published.sh" linux-arm64)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

"$program" image --arch arm64 --file image.tar > /dev/null
mkdir -p machine/{proc,dev,sys,run}
for layer in $(tar -xOf image.tar manifest.json | sed 's/.*"Layers"//' | grep -o 'blobs/sha256/[0-9a-f]*'); do
  tar -xOf image.tar "$layer" | tar -C machine -xz
done
# Debian's kernels have the same version on both architectures.
kernel=$(apt-cache depends linux-image-cloud-amd64 | awk '/Depends/ { sub(/amd64$/, "arm64", $2); print $2; exit }')
unpack_foreign linux-arm64 "$work/debian" "$kernel" busybox-static etcd-server
cp "$(find debian -name busybox -path '*bin/*')" debian/usr/bin/etcd machine/usr/bin/
printf '#!/usr/bin/busybox sh\n' > machine/usr/bin/systemctl # the machine has no services
cat > machine/init <<'END'
#!/usr/bin/busybox sh
export PATH=/usr/bin HOME=/tmp KUBECONFIG=/tmp/kubeconfig ETCD_UNSUPPORTED_ARCH=arm64
/usr/bin/busybox --install -s /usr/bin
mount -t proc proc /proc; mount -t devtmpfs dev /dev; mount -t sysfs sys /sys
ip link set lo up; hostname board; echo '127.0.0.1 localhost' > /etc/hosts; echo 1 > /etc/machine-id
trap 'poweroff -f' EXIT
set -ex
daytwo version | grep linux-arm64
etcd --data-dir /tmp/etcd > /tmp/etcd.log 2>&1 &
until wget -qO- http://127.0.0.1:2379/health | grep true; do sleep 2; done
head -c 32 /dev/urandom | base64 > /tmp/key
daytwo backup now --endpoints http://127.0.0.1:2379 --to file:/tmp/backups --encryption-key /tmp/key
daytwo backup verify --to file:/tmp/backups --encryption-key /tmp/key
echo '{"verb":"facts","content":{},"attached":0,"epoch":0}' | daytwo agent exec | tee /dev/console | grep -q '"architecture":"arm64"'
echo '{"verb":"describe","content":{},"attached":0,"epoch":0}' | daytwo agent exec | tee /dev/console | grep -q '"answer"'
echo 'works on arm64'
END
chmod +x machine/init machine/usr/bin/systemctl
(cd machine && find . | cpio --quiet -o -H newc) > initrd
timeout 900 qemu-system-aarch64 -machine virt -cpu cortex-a72 -m 1536 -nic none -no-reboot -display none -monitor none -serial file:console \
  -kernel debian/boot/vmlinuz-* -initrd initrd -append 'console=ttyAMA0 quiet panic=-1' || true
cat console
grep -q '^works on arm64' console
