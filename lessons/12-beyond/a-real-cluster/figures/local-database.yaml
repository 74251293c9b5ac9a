apiVersion: kubefold/v1
kind: Figure
title: { en: A database on a local volume, zh-cn: 使用本地卷的数据库 }
file: db.yaml
cluster: { nodes: 2, addOns: [local-path-storage] }
buttons:
  - name: power
    label: { en: Cut the power, zh-cn: 切断电源 }
    steps: [powerOff: $NODE]
    undo: { label: { en: Restore the power, zh-cn: 恢复供电 }, steps: [powerOn: all] }
show:
  only: app=db
  code: false
  records: [[nodes]]
  actors: [node-controller, scheduler]
  pods: [claim]
  nodes: [disks]
  columns: 2
  pending: true
narration:
  - when: { nodesLost: 1, pending: 1 }
    text: { en: "The replacement waits, because its volume is on the lost node.", zh-cn: 替补的 Pod 只能等着，因为它的卷在失联的节点上。 }
  - when: { nodesLost: 1 }
    speed: 60
    text: { en: Kubernetes waits for the node. This is shown in fast motion., zh-cn: Kubernetes 在等节点回来，这里是快进画面。 }
  - when: { ready: 0 }
    speed: 5
    text: { en: "The node is back, and the database is starting.", zh-cn: 节点回来了，数据库正在启动。 }
  - text: { en: The database runs on the node that has its volume., zh-cn: 数据库运行在它的卷所在的节点上。 }
claims:
  - says: It can run only where its data is
    steps:
      - press: power
      - until: { pending: 1 }
      - expect: { elapsed: 330..380 }
      - wait: 30s
      - acts: [evicts (deletes), its volume is out of reach]
      - expect: { pending: 1, ready: 0 }
      - press: power
      - until: { ready: 1, pending: 0, placement: 1/0 }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: db-data }
spec:
  storageClassName: local-path
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - { name: db, image: "busybox:1.36", command: [sleep, 100d], volumeMounts: [{ name: data, mountPath: /data }] }
      volumes: [{ name: data, persistentVolumeClaim: { claimName: db-data } }]
