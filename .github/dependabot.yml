# One pull request a week for each kind. A new major version of a library comes alone, since it may need a newer Java.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
    ignore:
      # Each of its versions in pom.xml stands for one version of Kubernetes.
      - dependency-name: io.kubernetes:client-java-api
  - package-ecosystem: github-actions
    directories: [/, /.github/java]
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ['*']
