# Sourced by ./daytwo, ./test and ./bench: finds or installs what they need, and says what it does.

# What .NET calls this machine, and the other architecture that Daytwo runs on.
case $HOSTTYPE in aarch64) runtime=linux-arm64 other_runtime=linux-x64 ;; *) runtime=linux-x64 other_runtime=linux-arm64 ;; esac

cache="${XDG_CACHE_HOME:-$HOME/.cache}/daytwo"

# The .NET SDK is the one thing that must be there already.
need_sdk() {
  command -v dotnet >/dev/null || { echo "The .NET SDK 11 is needed: https://dotnet.microsoft.com/download" >&2; exit 3; }
  # Programs that were built here look for .NET only in the system's folders, and the SDK may be in the user's home.
  DOTNET_ROOT=$(dotnet --list-sdks | sed -n '$s|.*\[\(.*\)/sdk\]$|\1|p')
  export DOTNET_ROOT
}

# A checkout that stands beside a folder of cluster programs uses them; elsewhere the programs look after themselves.
use_neighbouring_programs() { # SET...
  local packed="$root/../shared/bin"
  if [ -z "${DAYTWO_ASSETS:-}" ] && [ -x "$packed/unpack" ]; then
    export DAYTWO_ASSETS="$cache/assets"
    "$packed/unpack" "$DAYTWO_ASSETS" "$@"
  fi
}

# Kubernetes v1.30 to v1.34 and etcd 3.4, where a script for them stands beside the checkout; else their tests are skipped.
use_old_releases() {
  local script="$root/../shared/guides/releases.sh"
  [ ! -x "$script" ] || "$script" "$DAYTWO_ASSETS" 1.30.3 1.31.4 1.32.3 1.33.4 1.34.3 || echo "old releases: not to be had" >&2
}

runs_services() { [ -d /run/systemd/system ]; }

# from_debian WHAT PACKAGE…: says so and installs the packages, where we may. Where services run, it changes nothing that is installed:
# an upgrade, or needrestart after it, could restart the parts of a cluster.
from_debian() {
  local what=$1 changed; shift
  command -v apt-get >/dev/null || return 0
  [ "$(id -u)" = 0 ] || { echo "$what: not found; to have it: sudo apt-get install $*" >&2; return 0; }
  echo "$what: not found; installing from Debian: $*" >&2
  apt-get update -qq >/dev/null 2>&1 || true
  if runs_services; then
    changed=$(apt-get install --simulate --no-install-recommends "$@" 2>/dev/null | awk '/^Remv / || /^Inst [^ ]+ \[/ { printf " %s", $2 }') || true
    if [ -n "$changed" ]; then
      echo "$what: not installed, as that would also change$changed; to do it yourself: apt-get install $*" >&2
      return 0
    fi
  fi
  NEEDRESTART_SUSPEND=1 DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null 2>&1 \
    || echo "$what: could not be installed; going on without it" >&2
}

# download_from_debian FOLDER PACKAGE…: needs no root. Where this machine's package lists are missing or outdated, it reads lists of its own.
download_from_debian() (
  cd "$1"; shift
  apt-get download -qq "$@" && return
  local own=(-qq -o "Dir::State::lists=$PWD/lists" -o "Dir::Cache=$PWD" -o "APT::Sandbox::User=$(id -un)")
  mkdir -p lists/partial
  apt-get "${own[@]}" update || true # sources of others may fail
  apt-get "${own[@]}" download "$@"
)

# Puts what earlier runs have unpacked or installed on the PATH. Whoever looks there passes over copies that are too old.
use_unpacked_programs() {
  local folder
  for folder in "$cache/debian/usr/bin" "$cache"/conda-forge/*/bin; do
    [[ ! -d $folder || :$PATH: == *":$folder:"* ]] || PATH="$PATH:$folder"
  done
}

# unpack_from_debian PROGRAM PACKAGE: servers such as etcd come from Debian where nothing better is at hand. Their packages are
# unpacked, not installed: that would start a service, beside or in place of the etcd of a cluster that this machine may belong to.
unpack_from_debian() {
  local download
  if [ ! -x "$cache/debian/usr/bin/$1" ] && command -v apt-get >/dev/null && command -v dpkg-deb >/dev/null; then
    echo "$1: not found; unpacking Debian's package $2 into $cache/debian" >&2
    download=$(mktemp -d)
    mkdir -p "$cache/debian"
    { download_from_debian "$download" "$2" && dpkg-deb --extract "$download"/*.deb "$cache/debian"; } >/dev/null 2>&1 \
      || echo "$1: could not be unpacked; going on without it" >&2
    rm -rf "$download"
  fi
  use_unpacked_programs
}

# from_conda_forge PROGRAM PACKAGE: for what Debian lacks, where micromamba is installed.
from_conda_forge() {
  local folder="$cache/conda-forge/$1"
  if [ ! -x "$folder/bin/$1" ] && command -v micromamba >/dev/null; then
    echo "$1: not found; installing conda-forge's package $2 into $folder" >&2
    rm -rf "$folder"
    micromamba create --yes --quiet --prefix "$folder" --channel conda-forge "$2" >&2 || true
  fi
  use_unpacked_programs
}

provide_s3_servers() {
  command -v minio >/dev/null || from_conda_forge minio minio-server
  command -v weed >/dev/null || from_conda_forge weed seaweedfs
  command -v garage >/dev/null || from_conda_forge garage garage
  command -v rclone >/dev/null || from_conda_forge rclone rclone
}

# Runs tools/TestPrograms, which must be built.
test_programs() { dotnet "$root/tools/bin/Release/net11.0/Daytwo.Tools.dll" TestPrograms "$@"; }

# provide_test_programs TIER…: tools come from package managers first, and the programs of a cluster from their publishers.
provide_test_programs() {
  local program packages=()
  use_unpacked_programs
  while read -r -u 5 program; do
    case $program in
      helm) from_conda_forge helm kubernetes-helm=4 ;;
      actionlint|oras) from_conda_forge "$program" "$program" ;;
      promtool|prometheus) unpack_from_debian "$program" prometheus ;;
      docker-registry) unpack_from_debian "$program" "$program" ;;
      jq) packages+=(jq) ;;
      lua) packages+=(lua5.4) ;;
      groff) packages+=(groff-base) ;;
      chromium) packages+=(chromium) ;;
    esac
  done 5< <(test_programs missing "$@")
  [ ${#packages[@]} = 0 ] || from_debian "tools for tests" "${packages[@]}"
  test_programs fetch "$@"
  while read -r -u 5 program; do
    case $program in
      etcd) unpack_from_debian etcd etcd-server ;;
      lua) from_conda_forge lua lua ;;
    esac
  done 5< <(test_programs missing "$@")
  [ -n "${DAYTWO_ASSETS:-}" ] || { DAYTWO_ASSETS=$(test_programs link); export DAYTWO_ASSETS; }
}

# The library that compresses snapshots twice as fast as the runtime's own, and smaller.
install_isal() {
  local found
  for found in /lib/*/libisal.so.2 /usr/lib/*/libisal.so.2 /usr/lib64/libisal.so.2 /usr/lib/libisal.so.2; do [ -e "$found" ] && return 0; done
  from_debian libisal.so.2 libisal2
}

# What runs the machines of a lab.
install_nspawn() {
  local PATH=$PATH:/usr/sbin
  command -v systemd-nspawn >/dev/null && command -v debootstrap >/dev/null && command -v ssh >/dev/null && return 0
  from_debian "systemd-nspawn and debootstrap" systemd-container debootstrap debian-archive-keyring iproute2 openssh-client
}

# What emulates a machine with a kernel of its own.
install_emulator() {
  command -v qemu-system-x86_64 >/dev/null && command -v mke2fs >/dev/null && return 0
  from_debian qemu-system-x86_64 qemu-system-x86 e2fsprogs
}

install_linker() { command -v clang >/dev/null || command -v gcc >/dev/null || from_debian "a linker for native code" gcc libc6-dev; }
