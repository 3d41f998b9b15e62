# An application chart with Redis as a subchart. Install it with:
#   helm dependency build examples/parent-chart
#   helm install shop examples/parent-chart -n shop --create-namespace
apiVersion: v2
name: shop
description: A small application that counts in Redis.
version: 0.1.0
dependencies:
  - name: redis-ha
    # The key of its values, and its name in .Subcharts.
    alias: redis
    # In your own chart, name the address of the published chart and an exact version.
    repository: file://../../charts/redis-ha
    version: ">=1.6.0"
