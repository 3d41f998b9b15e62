# The application. It needs only a shell and redis-cli.
image: docker.io/library/redis:8-alpine

redis:
  # One member and one proxy. With "recommended", the same release grows to three members and gets a failover.
  profile: single
  # Helm generates both passwords. For Argo CD and helm template, add existingSecret and sentinel.existingSecret.
  auth: true
  sentinel:
    auth: true
  # Another registry for all images of Redis, such as registry.example.com. The subchart does not read global.imageRegistry.
  imageRegistry: ""
