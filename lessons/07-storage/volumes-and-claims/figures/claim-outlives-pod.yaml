apiVersion: kubefold/v1
kind: Figure
title: { en: From a Pod to its disk, zh-cn: 从 Pod 到磁盘 }
warmUp: 20s
duration: 7s
prepare:
  - kubectl exec $POD -- sh -c 'echo order 42 > /data/order'
buttons:
  - name: delete
    label: { en: Delete the Pod, zh-cn: 删除 Pod }
    steps: [kubectl delete pod $POD --wait=false]
  - name: read
    label: { en: Read the order, zh-cn: 读取订单 }
    steps: [kubectl exec $POD -- cat /data/order]
    waitFor: { ready: 1, terminating: 0 }
show:
  picture: { name: volumes, options: { subject: order } }
  actors: [replicaset-controller]
  output: 1
narration:
  - when: { after: start }
    text:
      en: The Pod has saved order 42 in `/data`.
      zh-cn: Pod 已把订单 42 保存在 `/data` 中。
  - when: { terminating: ">0" }
    text:
      en: A new Pod replaces the old one. Nothing else in the chain changes.
      zh-cn: 新 Pod 正在替换旧 Pod，链条上的其他部分都没有变化。
  - when: { after: delete }
    text:
      en: Only the Pod was replaced. The new one names the same claim, which is still bound to the same disk. Can it read the order?
      zh-cn: 被替换的只有 Pod。新 Pod 引用同一个 PVC，而 PVC 仍绑定着同一块磁盘。它能读到订单吗？
  - text:
      en: The Pod reaches the same storage through the same claim, so the order is still there.
      zh-cn: Pod 通过同一个 PVC 访问同一块存储，所以订单还在。
claims:
  - says: the order is still there
    steps:
      - press: delete
      - press: read
      - finish
      - expect: { output: order 42, picture.claim: Bound, picture.contents: order 42 }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  hostPath: { path: /srv/disk }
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
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          volumeMounts: [{ name: orders, mountPath: /data }]
      volumes: [{ name: orders, persistentVolumeClaim: { claimName: orders } }]
