apiVersion: kubefold/v1
kind: Figure
title: { en: The disk first or the Pod first, zh-cn: 先有磁盘还是先有 Pod }
cluster:
  nodes: [zone: zone-a, zone: zone-b]
  addOns: [disk-driver]
warmUp: 10s
duration: 12s
speed: 2
settings:
  - name: mode
    label: { en: Binding mode, zh-cn: 绑定模式 }
    object: StorageClass/shop
    field: volumeBindingMode
    options: [Immediate, WaitForFirstConsumer]
    restart: true
buttons:
  - name: create
    label: { en: Start a Pod in zone-b, zh-cn: 在 zone-b 启动 Pod }
    steps: [kubectl scale deployment web --replicas=1]
    restart: true
readings:
  zone: { resource: persistentvolumes, path: "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]" }
  phase: { resource: persistentvolumeclaims, name: orders, path: status.phase }
show:
  code: false
  actors:
    - scheduler
    - { name: provisioner, acts: [create] }
  nodes: [zone, disks]
  pending: true
  columns: 1
narration:
  - when: { pods: 0, mode: Immediate }
    text:
      en: There is no Pod yet, but the disk already exists, in `zone-a`.
      zh-cn: Pod 还不存在，磁盘却已经建在了 `zone-a`。
  - when: { pods: 0 }
    text:
      en: There is no disk yet. The PVC waits for a Pod.
      zh-cn: 磁盘还不存在，PVC 在等待 Pod。
  - when: { mode: Immediate }
    text:
      en: The Pod needs `zone-b`, and its disk is in `zone-a`. No node fits.
      zh-cn: Pod 要求 `zone-b`，磁盘却在 `zone-a`，没有节点能同时满足。
  - when: { ready: 0 }
    text:
      en: The scheduler has picked `node-2`, so the disk is created in `zone-b`.
      zh-cn: 调度器选中了 `node-2`，于是磁盘被创建在 `zone-b`。
  - text:
      en: The Pod is running, in the same zone as its disk.
      zh-cn: Pod 已经运行，和它的磁盘位于同一个可用区。
claims:
  - says: No node fits
    steps:
      - expect: { phase: Bound }
      - press: create
      - finish
      - expect: { pending: 1, event: "*PersistentVolume's node affinity*" }
  - says: in the same zone as its disk
    steps:
      - choose: { mode: WaitForFirstConsumer }
      - expect: { phase: Pending }
      - press: create
      - finish
      - expect: { ready: 1, placement: 0/1, phase: Bound }
      - acts: [chooses node-2 first, creates a PV, chooses node-2 for]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: shop }
provisioner: disk.csi.example.com
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: orders }
spec:
  storageClassName: shop
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 0
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      nodeSelector: { topology.kubernetes.io/zone: zone-b }
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: orders, mountPath: /usr/share/nginx/html }]
      volumes:
        - name: orders
          persistentVolumeClaim: { claimName: orders }
