name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    uses: ./.github/workflows/build.yml

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # the release and its files
      packages: write # the images and the chart
      id-token: write # cosign signs as this workflow, so there is no key to keep
    defaults:
      run:
        shell: micromamba-shell {0}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          environment-file: scripts/release/environment.yml
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          # Any job of this run, also that of the tests, can upload other files under the same name, but not under the same id.
          artifact-ids: ${{ needs.build.outputs.artifact-id }}
          path: dist
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
      - run: npm run publish-release -- --tag "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
