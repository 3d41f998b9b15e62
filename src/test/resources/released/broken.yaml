apiVersion: v1
kind: Service
metadata: {name: Cache}
spec:
  ports: [{port: 70000}]
