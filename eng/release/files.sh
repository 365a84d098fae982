# Sourced by release.sh: the steps that make files. Each writes into $out, and has the empty folder $work.

architecture_of() { if [ "$1" = linux-x64 ]; then echo amd64; else echo arm64; fi; }
image_of() { if [ "$1" = linux-x64 ]; then echo "daytwo-$version-image.tar"; else echo "daytwo-$version-image-arm64.tar"; fi; }
binary_of() { if [ "$1" = "$runtime" ]; then echo "$binary"; else echo "${binary%/*}/daytwo-$1/daytwo"; fi; }

need_file() { [ -f "$1" ] || refuse 3 "$1 is missing; run the step $2 first"; }
need_binaries() {
  local one built
  for one in "${runtimes[@]}"; do need_file "$(binary_of "$one")" build; done
  built=$("$binary" version | cut -d' ' -f2)
  [ "$built" = "$version" ] || refuse 1 "$binary has the version $built, and the checkout has $version; run the step build"
}

# archive NAME FOLDER ENTRY…: the same files give the same archive.
archive() { tar -C "$2" --owner=0 --group=0 --numeric-owner --mtime=@0 --sort=name -cf - "${@:3}" | gzip -n > "$out/$1"; }

# replace FILE PATTERN TEXT: fails where sed would change nothing and say nothing.
replace() {
  grep -q "$2" "$1" || refuse 1 "${1##*/} has no '$2'; the version and the image must be the same in eng, config and charts"
  sed -i "s|$2|$3|g" "$1"
}

link_runbooks() { [ -z "$source" ] || replace "$1" ' docs/reference/alerts.md' " $source/blob/$tag/docs/reference/alerts.md"; }

step_build() {
  "$root/eng/published.sh" ${cross:+"$cross"} > /dev/null
  [ -z "$cross" ] || unpack_libraries "$runtime" "$root/artifacts/publish/$runtime/libraries"
}

step_tool() { dotnet pack "$root/src/Cli" -o "$out" -v quiet -nologo; }

step_types() {
  local project
  for project in Crds Entities; do dotnet pack "$root/src/$project" -o "$out" -v quiet -nologo; done
}

step_archives() {
  local one
  need_binaries
  for one in "${runtimes[@]}"; do
    install "$(binary_of "$one")" "$work/daytwo"
    archive "daytwo-$version-$one.tar.gz" "$work" daytwo ${cross:+-C "$(dirname "$(binary_of "$one")")" libraries}
  done
  "$binary" man "$work/man1"
  archive "daytwo-$version-man.tar.gz" "$work" man1
  archive "daytwo-$version-schemas.tar.gz" "$root" schemas
}

step_images() {
  local one
  need_binaries
  for one in "${runtimes[@]}"; do
    "$binary" image --overwrite --arch "$(architecture_of "$one")" --file "$out/$(image_of "$one")" > /dev/null
  done
}

step_manifests() {
  local name
  kubectl kustomize "$root/config/default" > "$work/install.yaml"
  for name in webhooks network monitoring; do kubectl kustomize "$root/config/$name" > "$work/$name.yaml"; done
  for name in install webhooks; do
    replace "$work/$name.yaml" "image: daytwo.dev/daytwo:$version\$" "image: ${image:-daytwo.dev/daytwo}:$version"
    [ -z "$image" ] || sed -i "\|image: $image:|{n;s/imagePullPolicy: Never/imagePullPolicy: IfNotPresent/}" "$work/$name.yaml"
  done
  link_runbooks "$work/monitoring.yaml"
  cp "$root/config/argocd/health_checks.yaml" "$work/argocd-health.yaml"
  mv "$work"/*.yaml "$out"
}

step_chart() {
  cp -RL "$root/charts/daytwo" "$work"
  [ -z "$image" ] || replace "$work/daytwo/values.yaml" '^  repository: daytwo.dev/daytwo$' "  repository: $image"
  link_runbooks "$work/daytwo/values.yaml"
  [ -z "$source" ] || echo "sources: ['$source']" >> "$work/daytwo/Chart.yaml"
  helm package "$work/daytwo" --version "$version" --app-version "$version" --destination "$out" > /dev/null
}

# The packages are read from the finished image, so the list cannot differ from it.
step_sbom() {
  local one file layer dotnet
  need_binaries
  dotnet=$("$binary" version -o json | jq -r '.runtime | ltrimstr(".NET ")')
  for one in "${runtimes[@]}"; do
    file="$out/$(image_of "$one")"
    need_file "$file" images
    layer=$(tar -xOf "$file" manifest.json | jq -r '.[0].Layers[0]')
    mkdir "$work/$one"
    tar -xOf "$file" "$layer" | tar -xz -C "$work/$one"
    [ -f "$work/$one/var/lib/dpkg/status.d/libc6" ] || refuse 1 "$file does not name its packages; make it on Debian or Ubuntu"
    # An empty line follows each package.
    sed -s '$G' "$work/$one"/var/lib/dpkg/status.d/* > "$work/packages"
    jq -n -f "$root/eng/release/sbom.jq" --arg version "$version" --arg runtime "$one" --arg dotnet "$dotnet" \
      --rawfile packages "$work/packages" --rawfile os "$work/$one/etc/os-release" --slurpfile lock "$root/src/Cli/packages.lock.json" \
      > "$out/daytwo-$version-$one.cdx.json"
  done
}

# The folder may also hold older releases, and what somebody has unpacked there.
step_checksums() (
  cd "$out"
  files=()
  for file in "daytwo-$version"{-linux-*,-image*,-man.tar.gz,-schemas.tar.gz,.tgz} "daytwo_${version}"_*.deb "daytwo.$version.nupkg" \
    Daytwo.{Crds,Entities}".$version.nupkg" {install,webhooks,network,monitoring,argocd-health}.yaml "daytwo-$version-digests.txt"; do
    [ ! -f "$file" ] || files+=("$file")
  done
  [ ${#files[@]} -gt 0 ] || refuse 3 "$out has no files of version $version; run the other steps first"
  sha256sum "${files[@]}" | tee SHA256SUMS
)
