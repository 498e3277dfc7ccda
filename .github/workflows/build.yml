name: Build

# The build runs the code of many packages, so its token can only read. It also runs each night, because vulnerabilities
# become known after a release.
on:
  schedule:
    - cron: '47 3 * * *'
  workflow_call:
    outputs:
      artifact-id:
        value: ${{ jobs.build.outputs.artifact-id }}

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    outputs:
      artifact-id: ${{ steps.upload.outputs.artifact-id }}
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
          create-args: grype=0.110.0
      - run: npm run release
      # npm audit cannot tell what is shipped, because every library is a devDependency. The SBOM lists the bundled ones and Node.
      - run: grype --only-fixed --fail-on high "sbom:$(ls dist/*.cdx.json)"
      # The SBOM does not list the Debian packages of the base image.
      - run: grype --only-fixed --fail-on high "registry:$(sed -n 's/^ARG BASE_IMAGE=//p' operator/Dockerfile)"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        id: upload
        if: github.ref_type == 'tag'
        with:
          name: release
          path: dist
          if-no-files-found: error
          compression-level: 0
          overwrite: true
