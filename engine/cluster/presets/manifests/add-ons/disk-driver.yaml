apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disk.csi.example.com}
spec: {attachRequired: true, podInfoOnMount: false}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: disk.csi.example.com
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: disk-csi-driver, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: disk-csi-driver}
rules:
- {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumeclaims/status], verbs: [get, list, watch, update, patch]}
- {apiGroups: [""], resources: [nodes, nodes/status, pods], verbs: [get, list, watch, patch]}
- {apiGroups: [""], resources: [events], verbs: [create, patch]}
- {apiGroups: [storage.k8s.io], resources: [storageclasses, csinodes], verbs: [get, list, watch, create, update]}
- {apiGroups: [storage.k8s.io], resources: [volumeattachments, volumeattachments/status], verbs: [get, list, watch, update, patch]}
- {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots, volumesnapshotcontents], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: disk-csi-driver}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: disk-csi-driver}
subjects:
- {kind: ServiceAccount, name: disk-csi-driver, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: disk-csi-controller, namespace: kube-system}
spec:
  replicas: 2
  selector:
    matchLabels: {app: disk-csi-controller}
  template:
    metadata:
      labels: {app: disk-csi-controller}
    spec:
      serviceAccountName: disk-csi-driver
      priorityClassName: system-cluster-critical
      containers:
      - {name: csi-provisioner, image: "registry.k8s.io/sig-storage/csi-provisioner:v5.3.0"}
      - {name: csi-attacher, image: "registry.k8s.io/sig-storage/csi-attacher:v4.9.0"}
      - {name: csi-resizer, image: "registry.k8s.io/sig-storage/csi-resizer:v1.14.0"}
      - {name: driver, image: "kubefold/disk-driver:1"}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: disk-csi-node, namespace: kube-system}
spec:
  selector:
    matchLabels: {app: disk-csi-node}
  template:
    metadata:
      labels: {app: disk-csi-node}
    spec:
      serviceAccountName: disk-csi-driver
      priorityClassName: system-node-critical
      tolerations:
      - {operator: Exists}
      containers:
      - {name: node-driver-registrar, image: "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.14.0"}
      - {name: driver, image: "kubefold/disk-driver:1"}
