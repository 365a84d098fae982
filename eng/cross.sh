# Sourced after programs.sh and building.sh: builds Daytwo for the architecture that this machine does not have. Needs Debian.

# unpack_foreign RUNTIME FOLDER PACKAGE…: unpacks Debian's packages of an architecture. This machine's package lists stay as they are.
unpack_foreign() {
  local architecture=arm64 folder=$2 state package link; [ "$1" = linux-arm64 ] || architecture=amd64; shift 2
  state=$(mktemp -d)
  mkdir -p "$state/lists/partial" "$folder"
  local options=(-qq -o "APT::Architecture=$architecture" -o "APT::Architectures=$architecture" -o "Dir::State=$state"
    -o Dir::State::status=/dev/null -o "Dir::Cache=$state" -o "APT::Sandbox::User=$(id -un)")
  echo "unpacking Debian's packages for $architecture into $folder: $*" >&2
  apt-get "${options[@]}" update >/dev/null 2>&1 || true # sources of others may lack the architecture
  (cd "$state" && apt-get "${options[@]}" download "$@") >&2
  # As much of a package database as 'daytwo image' reads to name the packages in an image.
  mkdir -p "$folder/var/lib/dpkg/info"
  for package in "$state"/*.deb; do
    dpkg-deb --vextract "$package" "$folder" | cut -c 2- > "$folder/var/lib/dpkg/info/$(dpkg-deb --field "$package" Package).list"
    printf '%s\nStatus: install ok installed\n\n' "$(dpkg-deb --field "$package")" >> "$folder/var/lib/dpkg/status"
  done
  rm -rf "$state"
  # Absolute links would lead to this machine's own files.
  find "$folder" -type l -lname '/*' | while read -r link; do ln -sfnr "$folder$(readlink "$link")" "$link"; done
}

# unpack_libraries RUNTIME FOLDER: what an image for that architecture gets.
unpack_libraries() {
  rm -rf "$2"
  unpack_foreign "$1" "$2" libc6 libssl3 libisal2
  rm -rf "$2"/usr/lib/*/gconv
  install -D -m 644 -t "$2/etc" /etc/os-release /etc/debian_version
}

# cross_publish DIRECTORY: native code for the other architecture, with the libraries for its image.
cross_publish() {
  local tools=aarch64-linux-gnu packages=(gcc-aarch64-linux-gnu libc6-dev-arm64-cross) options
  [ "$other_runtime" = linux-arm64 ] || { tools=x86_64-linux-gnu; packages=(gcc-x86-64-linux-gnu libc6-dev-amd64-cross); }
  command -v "$tools-gcc" >/dev/null || from_debian "a linker for $other_runtime" "${packages[@]}"
  command -v "$tools-gcc" >/dev/null || { echo "a linker for $other_runtime is missing: apt-get install ${packages[*]}" >&2; return 3; }
  unpack_libraries "$other_runtime" "$1/libraries"
  read -ra options <<< "$(runtime_options "$other_runtime")"
  msbuild "publishing for $other_runtime" publish src/Cli/Cli.csproj "${options[@]}" -o "$1" -p:Native=true \
    -p:CppCompilerAndLinker="$tools-gcc" -p:ObjCopyName="$tools-objcopy"
}
