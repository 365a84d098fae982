name: Release

on:
  push:
    tags: ['v*']

permissions: {}

concurrency: release-${{ github.ref }}

defaults:
  run:
    shell: bash

env:
  IMAGE: ghcr.io/${{ github.repository }}
  SOURCE: ${{ github.server_url }}/${{ github.repository }}

jobs:
  test:
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  # Compilers and packages run only in jobs that can neither publish nor sign.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The image gets the libraries of this system, and the binary needs at most its glibc.
    container: debian:12
    permissions:
      contents: read
    steps:
      - name: Install security fixes and build tools
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          apt-get upgrade -y
          apt-get install -y --no-install-recommends ca-certificates curl git jq tzdata libicu72 libisal2 \
            gcc libc6-dev gcc-aarch64-linux-gnu libc6-dev-arm64-cross
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          # The lock files name the trimmer and the native compiler of this SDK.
          dotnet-version: 11.0.100
      - uses: azure/setup-helm@1a275c3b69536ee54be43f2070a358922e12c8d4 # v4.3.1
        with:
          version: v4.2.0
      - uses: azure/setup-kubectl@776406bce94f63e41d621b960d78ee25c8b76ede # v4.0.1
        with:
          version: v1.36.3
      - name: Make the files
        env:
          ContinuousIntegrationBuild: 'true'
        run: eng/release.sh --cross --tag "$GITHUB_REF_NAME" --image "$IMAGE" --source "$SOURCE"
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release
          path: artifacts/release
          if-no-files-found: error
          compression-level: 0
          retention-days: 7

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    # Its reviewers and allowed tags are settings of the repository: docs/internals/publishing.md.
    environment: release
    permissions:
      contents: write # the release and its files
      packages: write # the image and the chart
      id-token: write # signatures without a key
      attestations: write # provenance
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Refuse a tag that is not on main
        run: |
          git merge-base --is-ancestor HEAD origin/main || { echo "::error::$GITHUB_REF_NAME is not on main"; exit 1; }
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: release
          path: artifacts/release
      - uses: azure/setup-helm@1a275c3b69536ee54be43f2070a358922e12c8d4 # v4.3.1
        with:
          version: v4.2.0
      - uses: oras-project/setup-oras@22ce207df3b08e061f537244349aac6ae1d214f6 # v1.2.4
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - name: Log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          oras login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
      - name: Push and sign
        id: pushed
        run: |
          eng/release.sh --cross --image "$IMAGE" --source "$SOURCE" --steps push,checksums,sign
          IFS=@ read -r name digest < "artifacts/release/daytwo-${GITHUB_REF_NAME#v}-digests.txt"
          printf 'name=%s\ndigest=%s\n' "$name" "$digest" >> "$GITHUB_OUTPUT"
      - name: Attest the provenance of the image
        uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        with:
          subject-name: ${{ steps.pushed.outputs.name }}
          subject-digest: ${{ steps.pushed.outputs.digest }}
          push-to-registry: true
      - name: Attest the provenance of the files
        id: provenance
        uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        with:
          subject-checksums: artifacts/release/SHA256SUMS
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          PROVENANCE: ${{ steps.provenance.outputs.bundle-path }}
        run: |
          cp "$PROVENANCE" artifacts/release/provenance.sigstore.json
          eng/release.sh --source "$SOURCE" --steps publish
