name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      words:
        description: The arguments of ./test
        type: string
        default: --complete
      minutes:
        description: How long that may take
        type: number
        default: 120

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes || 120 }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          # The lock files name the trimmer and the native compiler of this SDK.
          dotnet-version: 11.0.100
      # The runner has Chromium. ./test downloads or installs everything else.
      - name: Install what labs need
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends lua5.4 groff-base libisal2 systemd-container debootstrap debian-archive-keyring
          sudo sysctl fs.inotify.max_user_instances=1024
      - name: Test as root, which labs need
        env:
          WORDS: ${{ inputs.words || '--complete' }}
        run: |
          read -ra words <<< "$WORDS"
          sudo env "PATH=$PATH" "DOTNET_ROOT=$DOTNET_ROOT" CI=true ./test "${words[@]}"
