# The defaults of earlier versions that can decide whether a change is safe. "validate --base" renders a release with those of the
# chart version that it names. Below each version is the source that gives a key its value today, and below that the earlier value.
# A version that is missing here counts as not compared. dist/release adds the images of each version; add other defaults when they change.
"2.0":
  default:
    image.tag: 8.12.0-alpine
    haproxy.image.tag: 3.2.27-alpine
  profile redis-ha:
    image.tag: 8.8.4-alpine
  profile argo-cd:
    redis.config.maxmemory-policy: noeviction
