apiVersion: kubefold/v1
kind: Figure
title: { en: Two kinds of storage, zh-cn: 两种存储 }
cluster: { nodes: 2, addOns: [local-path-storage, disk-driver] }
duration: 14s
speed: 2
prepare:
  - kubectl exec $POD -- sh -c 'echo order 42 > /usr/share/nginx/html/order'
clients:
  - { label: { en: Customer, zh-cn: 顾客 }, pod: app=web, path: /order, show: response }
settings:
  - name: storage
    label: { en: Storage, zh-cn: 存储 }
    object: PersistentVolumeClaim/orders
    field: spec.storageClassName
    options:
      - { label: { en: Local directory, zh-cn: 本地目录 }, value: local-path }
      - { label: { en: Network disk, zh-cn: 网络磁盘 }, value: disk }
    restart: true
    press: drain
buttons:
  - name: drain
    label: { en: Drain the Pod's node, zh-cn: 腾空 Pod 所在节点 }
    steps: [kubectl drain $NODE --ignore-daemonsets]
    restart: true
show: { actors: [scheduler], timeline: false, nodes: [disks], pending: true }
narration:
  - when: { after: start }
    text:
      en: The Pod reads the order from the volume of the PVC `orders`.
      zh-cn: Pod 从 PVC `orders` 的卷中读取订单。
  - when: { pending: 1, storage: Local directory }
    text:
      en: The other node cannot reach the volume, so the new Pod stays Pending.
      zh-cn: 另一个节点访问不到这个卷，新 Pod 只能停在 Pending。
  - when: { client.response: order 42 }
    text:
      en: The disk has followed the Pod, with the order on it.
      zh-cn: 磁盘带着订单跟随 Pod 过来了。
  - text:
      en: The new Pod waits for the disk to be attached to its node, and then starts.
      zh-cn: 新 Pod 等待磁盘挂接到它所在的节点，然后启动。
claims:
  - says: the new Pod stays Pending
    steps:
      - expect: { client.response: order 42 }
      - press: drain
      - finish
      - expect: { pending: 1, client.failing: 1 }
      - acts: [its volume is out of reach]
  - says: The disk has followed the Pod
    steps:
      - choose: { storage: Network disk }
      - finish
      - expect: { client.response: order 42, failed: ">0", output: "*drained" }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: orders }
spec:
  storageClassName: local-path
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: orders, mountPath: /usr/share/nginx/html }]
      volumes:
        - name: orders
          persistentVolumeClaim: { claimName: orders }
