# Publishes a release when the tag that dist/release has made is pushed. See "Releases" in CONTRIBUTING.md.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  tests:
    uses: ./.github/workflows/ci.yml
    with:
      whole: true
  # Each archive is made where it will run, since its Java has to start once.
  build:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    # A release without archives for macOS is better than none.
    continue-on-error: ${{ startsWith(matrix.system, 'macos') }}
    steps:
      - uses: actions/checkout@v7
      - name: The version in pom.xml is that of the tag
        run: grep -Fx "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - name: The address of the project
        run: echo "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" >>templates/address.txt
      - uses: ./.github/java
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends busybox man-db qemu-user
      - run: mvn -B -ntp -Pdist -Dmaven.test.skip package
      - run: sudo dist/check
      # All artifacts are downloaded into one folder at the same time, so no two may have a file of the same name.
      - if: matrix.system != 'ubuntu-24.04'
        run: cd target/release && rm checksums.txt redisha.yaml redisha-*.jar redisha-*-sbom.json redis-ha-*.tgz
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.system }}
          path: target/release/
  publish:
    needs: [tests, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      # For the signatures and the provenance, which need no key.
      id-token: write
      attestations: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          path: release
          merge-multiple: true
      - name: Checksums and the manifest for krew, with the archives of all systems
        run: |
          (cd release && sha256sum redisha-* redis-ha-*.tgz >checksums.txt)
          dist/krew "${GITHUB_REF_NAME#v}" <release/checksums.txt >release/redisha.yaml
      # GitHub offers this for a private repository only with its Enterprise plan.
      - if: ${{ !github.event.repository.private }}
        uses: actions/attest@v4
        with:
          subject-path: release/*
      # This action has no tag for its major version.
      - uses: sigstore/cosign-installer@v4.1.4
      - name: The image and the chart
        run: |
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          dist/publish release "${GITHUB_REF_NAME#v}" "ghcr.io/${GITHUB_REPOSITORY,,}" "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - name: The files
        run: |
          options=()
          if [[ $GITHUB_REF_NAME == *-* ]]; then
            options=(--prerelease --latest=false)
          fi
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes "${options[@]}" release/*
