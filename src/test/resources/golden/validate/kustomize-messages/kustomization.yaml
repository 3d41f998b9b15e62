resources: [web.yaml]
configMapGenerator: [{name: settings, files: [app.conf=production.conf]}]
patches:
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: server, args: [--quiet]}]}}}
