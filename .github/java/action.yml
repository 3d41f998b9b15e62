name: Java and Maven
description: Installs the JDK and the Maven that the build of redisha needs.
inputs:
  cache:
    description: With maven, later runs get the libraries that this one has downloaded.
    default: ''
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: '25'
        cache: ${{ inputs.cache }}
    - shell: bash
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        # The runner's own Maven downloads the newer one.
        mvn -B -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        shasum -a 512 -c <<<"$SHA512  apache-maven-$VERSION-bin.tar.gz"
        # The ordinary user of the gate cannot enter the runner's home.
        sudo tar -xzf "apache-maven-$VERSION-bin.tar.gz" -C /opt
        echo "/opt/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
