apiVersion: kubefold/v1
kind: Figure
title: { en: "The same name, and the same data", zh-cn: 同样的名称，同样的数据 }
warmUp: 8s
duration: 10s
prepare:
  - kubectl exec db-1 -- sh -c 'echo order 42 > /usr/share/nginx/html/order'
clients:
  - { label: { en: Shop asks db-1, zh-cn: 茶店访问 db-1 }, from: shop, command: "kubectl exec shop -- curl -fsS db-1.db/order", show: response }
settings:
  - name: storage
    label: { en: Data is kept, zh-cn: 数据保存在 }
    object: StatefulSet/db
    field: spec.volumeClaimTemplates
    options:
      - label: { en: In the Pod, zh-cn: Pod 中 }
      - label: { en: On its own disk, zh-cn: 各自的磁盘上 }
        value:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], storageClassName: "", resources: { requests: { storage: 1Gi } } }
    restart: true
    press: delete
buttons:
  - name: delete
    label: { en: Delete db-1, zh-cn: 删除 db-1 }
    steps: [kubectl delete pod db-1]
show:
  timeline: false
  pods: [ip, "file:/usr/share/nginx/html/order"]
  objects: [{ resource: persistentvolumeclaims, label: { en: Disk, zh-cn: 磁盘 }, file: order }]
  code: false
narration:
  - when: { after: start }
    text:
      en: The shop asks one Pod by name, and always finds the order.
      zh-cn: 茶店按名称访问某一个 Pod，每次都能找到订单。
  - when: { client.response: "*404*" }
    text:
      en: The name leads to the new `db-1`, but the order was lost with the old one.
      zh-cn: 名称已指向新的 `db-1`，但订单随旧 Pod 一起丢失了。
  - when: { client.response: order 42, failed: ">0" }
    text:
      en: The new `db-1` has a new IP address, but the same name, the same disk and the order.
      zh-cn: 新的 `db-1` 换了 IP 地址，但名称和磁盘不变，订单也还在。
  - text:
      en: The old Pod stops, and then a new one starts in its place.
      zh-cn: 旧 Pod 先停止，然后新 Pod 在它的位置上启动。
claims:
  - says: the order was lost with the old one
    steps: [expect: { client.response: order 42 }, press: delete, until: { client.response: "*404*" }]
  - says: the same name, the same disk and the order
    steps: [choose: { storage: On its own disk }, until: { failed: ">0", client.response: order 42, ready: 2 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      # An entry of volumeClaimTemplates replaces the volume with its name.
      volumes: [{ name: data, emptyDir: {} }]
      containers:
        - name: db
          image: nginx:1.27
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
          readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 1, periodSeconds: 1 }
          volumeMounts: [{ name: data, mountPath: /usr/share/nginx/html }]
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  clusterIP: None
  selector: { app: db }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop }
spec:
  containers: [{ name: shop, image: curlimages/curl, command: [sleep, 1d] }]
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-0 }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /srv/disk-0 }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-1 }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /srv/disk-1 }
