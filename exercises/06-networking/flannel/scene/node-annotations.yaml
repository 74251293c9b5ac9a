# Exercise setup: injects the network faults.
apiVersion: v1
kind: Node
metadata:
  name: node-3
  annotations:
    flannel.alpha.coreos.com/public-ip: 172.18.0.50
---
apiVersion: v1
kind: Node
metadata:
  name: node-4
  annotations:
    flannel.alpha.coreos.com/backend-data: '{"VNI":1,"VtepMAC":"ae:10:00:00:00:99"}'
