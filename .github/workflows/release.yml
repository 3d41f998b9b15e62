# Publishes a release when a tag with the version of pom.xml is pushed, such as v1.1.0. See "Releases" in CONTRIBUTING.md.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  tests:
    uses: ./.github/workflows/ci.yml
    with:
      long: true
  # Each archive is made where it will run, since its Java has to start once.
  build:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.system }}
    # A release without archives for macOS is better than none.
    continue-on-error: ${{ startsWith(matrix.system, 'macos') }}
    steps:
      - uses: actions/checkout@v5
      - name: The version in pom.xml is that of the tag
        run: grep -F "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - name: The address of the project
        run: echo "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" >>templates/address.txt
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends busybox man-db
      - run: mvn -B -ntp -Pdist -Dmaven.test.skip -Dmaven.compiler.failOnWarning=false package
      - run: sudo dist/check
      # All artifacts are downloaded into one folder at the same time, so no two may have a file of the same name.
      - if: matrix.system != 'ubuntu-24.04'
        run: cd target/release && rm checksums.txt redisha.yaml redisha-*.jar redisha-*-sbom.json redis-ha-*.tgz
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.system }}
          path: target/release/
  publish:
    needs: [tests, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          pattern: release-*
          path: release
          merge-multiple: true
      - name: Images for both processors under one name
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for processor in amd64 arm64; do
            skopeo copy "oci-archive:release/redisha-$version-image-$processor.tar" "docker://$image:$version-$processor"
          done
          docker buildx imagetools create -t "$image:$version" -t "$image:latest" "$image:$version-amd64" "$image:$version-arm64"
      - name: The Helm chart
        run: |
          version=${GITHUB_REF_NAME#v}
          helm registry login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm push "release/redis-ha-$version.tgz" "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - name: The files
        run: |
          (cd release && sha256sum redisha-* redis-ha-*.tgz >checksums.txt)
          dist/krew "${GITHUB_REF_NAME#v}" <release/checksums.txt >release/redisha.yaml
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/*
