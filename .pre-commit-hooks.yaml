# Hooks for pre-commit and prek. Each checks all its files together, so set `files` to the folders with manifests and releases.
# Hidden files, such as .redisha.yaml, are left out as they are in a folder.
- id: redisha-validate
  name: redisha validate
  description: Checks manifests and releases of redisha's chart for what Kubernetes would refuse and what would break a failover.
  entry: dist/redisha validate
  language: script
  types: [yaml]
  exclude: '(^|/)(\.|Chart\.yaml$)'
  require_serial: true
- id: redisha-validate-system
  name: redisha validate (installed)
  description: The same with the redisha on your PATH.
  entry: redisha validate
  language: system
  types: [yaml]
  exclude: '(^|/)(\.|Chart\.yaml$)'
  require_serial: true
