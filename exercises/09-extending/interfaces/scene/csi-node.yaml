# The CSI node plugin, and the node labels that it selects.
apiVersion: v1
kind: Node
metadata:
  name: node-1
  labels: { disks: "yes" }
---
apiVersion: v1
kind: Node
metadata:
  name: node-2
  labels: { disks: "yes" }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: disk-csi-node
  namespace: kube-system
spec:
  selector:
    matchLabels: { app: disk-csi-node }
  template:
    metadata:
      labels: { app: disk-csi-node }
    spec:
      nodeSelector: { disks: "yes" }
      serviceAccountName: disk-csi-driver
      priorityClassName: system-node-critical
      tolerations:
      - { operator: Exists }
      containers:
      - { name: node-driver-registrar, image: "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.14.0" }
      - { name: driver, image: "kubefold/disk-driver:1" }
