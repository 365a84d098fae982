name: Nightly

on:
  schedule:
    - cron: 17 1 * * *
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - id: list
        # Without a seed, the simulation draws a new one.
        run: |
          commands=$({ ./test long --list | sed 's/^/long /'; echo 'sim --seeds 200'; } | jq -Rnc '[inputs]')
          echo "commands=$commands" >> "$GITHUB_OUTPUT"

  test:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.parts.outputs.commands) }}
    uses: ./.github/workflows/test.yml
    with:
      words: ${{ matrix.command }}
      minutes: ${{ startsWith(matrix.command, 'sim') && 240 || 120 }}
