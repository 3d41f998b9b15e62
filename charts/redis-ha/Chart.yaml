apiVersion: v2
name: redis-ha
version: 2.1.0
appVersion: 8.12.2-alpine
type: application
description: "Highly available Redis: 3 members with Sentinel behind HAProxy, which always routes to the master, with passwords. Made by redisha, with the values of DandyDeveloper's redis-ha chart."
keywords:
- redis
- sentinel
- high-availability
- failover
- haproxy
- cache
- valkey
- redisha
sources:
- https://github.com/redis/redis
- https://github.com/haproxy/haproxy
icon: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCAyNCAyNCI+PGcgZmlsbD0iI2IzMjYxZSI+PHBhdGggZD0iTTEyIDJsOSA0LTkgNC05LTR6Ii8+PHBhdGggZD0iTTMgOWw5IDQgOS00djNsLTkgNC05LTR6Ii8+PHBhdGggZD0iTTMgMTVsOSA0IDktNHYzbC05IDQtOS00eiIvPjwvZz48L3N2Zz4=
annotations:
  generatedAs: redis-ha
  artifacthub.io/category: database
  artifacthub.io/license: Apache-2.0
  artifacthub.io/images: |
    - name: haproxy
      image: public.ecr.aws/docker/library/haproxy:3.4.11-alpine
    - name: redis
      image: public.ecr.aws/docker/library/redis:8.12.2-alpine
