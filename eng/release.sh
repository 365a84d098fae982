#!/usr/bin/env bash
# eng/release.sh [OPTION...] [DIRECTORY]   makes the files of a release, by default in artifacts/release (docs/internals/publishing.md)
#   --cross         for both x86-64 and arm64
#   --steps A,B     only these steps, in this order. The default is build,tool,types,archives,images,deb,manifests,chart,sbom,checksums.
#                   The steps push, sign and publish run only when they are named.
#   --binary FILE   a published binary to pack, in place of the step build
#   --image NAME    the image in a registry, without a tag, such as ghcr.io/OWNER/REPO; the manifests and the chart name it
#   --source URL    the web address of the repository, for links
#   --tag TAG       the Git tag, which must be v and the version
set -euo pipefail
shopt -s inherit_errexit
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
. "$root/eng/cross.sh"
. "$root/eng/release/files.sh"
. "$root/eng/release/deb.sh"
. "$root/eng/release/upload.sh"

refuse() { echo "release: $2" >&2; exit "$1"; } # CODE MESSAGE

declare -A needs=(
  [build]=dotnet [tool]=dotnet [types]=dotnet [archives]=tar [images]='' [deb]=dpkg-deb [manifests]=kubectl [chart]=helm
  [sbom]='jq dpkg-deb' [checksums]=sha256sum [push]='oras helm jq' [sign]=cosign [publish]=gh)
version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' "$root/eng/Common.props")
out="$root/artifacts/release" runtimes=("$runtime") cross='' named='' binary='' image='' source='' tag="v$version"
while [ $# -gt 0 ]; do
  case $1 in --steps|--binary|--image|--source|--tag) [ -n "${2:-}" ] || refuse 2 "$1 needs a value" ;; esac
  case $1 in
    --cross) cross=$other_runtime runtimes=("$runtime" "$other_runtime") ;;
    --steps) named=$2; shift ;;
    --binary) binary=$(realpath -m "$2"); shift ;;
    # Names on GitHub may have capital letters, and names of images may not.
    --image) image=${2,,}; shift ;;
    --source) source=${2%/}; shift ;;
    --tag) tag=$2; shift ;;
    -h|--help) sed -n '2,/^set /s/^# //p' "$0"; exit ;;
    -*) refuse 2 "there is no option $1; --help lists them" ;;
    *) out=$(realpath -m "$1") ;;
  esac
  shift
done

[ "$tag" = "v$version" ] || refuse 2 "--tag is $tag, but the version in eng/Common.props is $version; change that first, or tag v$version"
[[ -z $image || $image =~ ^[a-z0-9.-]+(:[0-9]+)?(/[a-z0-9]+([._-]+[a-z0-9]+)*)+$ ]] \
  || refuse 2 "--image is '$image'; write REGISTRY/NAME without a tag, such as registry.example.com/daytwo"
[[ -z $source || $source =~ ^https://[A-Za-z0-9.:/_-]+$ ]] || refuse 2 "--source is '$source'; write https://SERVER/OWNER/REPO"

usual=tool,types,archives,images,deb,manifests,chart,sbom,checksums
[ -n "$binary" ] || usual=build,$usual binary="$root/artifacts/publish/$runtime/daytwo"
IFS=, read -ra wanted <<< "${named:-$usual}"
steps=()
for step in "${wanted[@]}"; do
  [[ -n $step && -n ${needs[$step]+known} ]] || refuse 2 "--steps has '$step'; the steps are $(printf '%s\n' "${!needs[@]}" | sort | xargs)"
  [[ $step != push || -n $image ]] || refuse 2 "the step push needs --image"
  [[ $step != publish || -n $source ]] || refuse 2 "the step publish needs --source"
  for tool in ${needs[$step]}; do
    command -v "$tool" > /dev/null && continue
    # A release for others must be complete. For one's own cluster the binary, the image and the manifests are enough.
    [[ -z $named$image && $step =~ ^(deb|chart|sbom)$ ]] || refuse 3 "the step $step needs $tool; install it, or put it on the PATH"
    echo "skipped: $step, which needs $tool" >&2
    continue 2
  done
  steps+=("$step")
done

umask 022
mkdir -p "$out"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
for step in "${steps[@]}"; do
  echo "== $step" >&2
  work=$(mktemp -d -p "$scratch")
  "step_$step"
done
