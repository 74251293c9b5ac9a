apiVersion: kubefold/v1
kind: Figure
title: { en: A claim looks for a volume, zh-cn: PVC 寻找合适的卷 }
warmUp: 20s
duration: 1s
settings:
  - name: size
    label: { en: Requested size, zh-cn: 请求的容量 }
    object: PersistentVolumeClaim/orders
    field: spec.resources.requests.storage
    options: [1Gi, 2Gi, 3Gi, 6Gi, 10Gi, 20Gi]
    slider: true
    restart: true
  - name: writers
    label: { en: Written by, zh-cn: 写入方 }
    object: PersistentVolumeClaim/orders
    field: spec.accessModes
    options:
      - { label: { en: One node, zh-cn: 一个节点 }, value: [ReadWriteOnce] }
      - { label: { en: Many nodes, zh-cn: 多个节点 }, value: [ReadWriteMany] }
    restart: true
show:
  picture: { name: volumes, live: false }
  actors: [{ name: volume-controller, acts: [bind-volume] }]
  code: false
narration:
  - when: { picture.volume: small }
    text:
      en: Both volumes are large enough, and the claim gets the smaller one.
      zh-cn: 两个卷都足够大，PVC 得到了较小的那个。
  - when: { picture.volume: large, writers: Many nodes }
    text:
      en: Only `large` offers `ReadWriteMany` (RWX), so even a small claim gets it.
      zh-cn: 只有 `large` 支持 `ReadWriteMany`（RWX），所以再小的 PVC 也会得到它。
  - when: { picture.volume: large }
    text:
      en: Only `large` fits. The claim takes all 10Gi, and no other claim can use any of it.
      zh-cn: 只有 `large` 装得下。PVC 占用了全部 10Gi，其他 PVC 无法使用其中的任何部分。
  - text:
      en: No volume is large enough. The claim stays `Pending`, and so does its Pod.
      zh-cn: 没有足够大的卷。PVC 保持 `Pending`，它的 Pod 也一样。
claims:
  - says: takes all 10Gi
    steps:
      - expect: { picture.volume: small }
      - choose: { size: 3Gi }
      - expect: { picture.volume: large, ready: 1 }
  - says: The claim stays Pending, and so does its Pod
    steps:
      - choose: { size: 20Gi }
      - expect: { picture.claim: Pending, pending: 1 }
  - says: even a small claim gets it
    steps: [choose: { writers: Many nodes }, expect: { picture.volume: large, ready: 1 }]
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: small }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  hostPath: { path: /srv/small }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: large }
spec:
  capacity: { storage: 10Gi }
  accessModes: [ReadWriteOnce, ReadWriteMany]
  storageClassName: ""
  hostPath: { path: /srv/large }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: orders }
spec:
  storageClassName: ""
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: orders, mountPath: /data }]
      volumes: [{ name: orders, persistentVolumeClaim: { claimName: orders } }]
