apiVersion: kubefold/v1
kind: Figure
title: { en: A deletion that the operator does not see, zh-cn: Operator 没看到的删除 }
cluster:
  setup:
    - kubectl create namespace backups
    - |
      echo 'apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: databases.example.com }
      spec:
        group: example.com
        scope: Namespaced
        names: { plural: databases, singular: database, kind: Database }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]' | kubectl apply -f -
    - sleep 1
file: orders.yaml
warmUp: 2s
duration: 9s
speed: 1
settings:
  - name: finalizer
    label: Database
    object: Database/orders
    field: metadata.finalizers
    options:
      - label: { en: Without a finalizer, zh-cn: 没有 Finalizer }
      - { label: { en: With a finalizer, zh-cn: 有 Finalizer }, value: [example.com/backup-entry] }
    restart: true
    press: delete
buttons:
  - name: delete
    label: { en: Delete while the operator is down, zh-cn: 趁 Operator 停机时删除 }
    steps:
      - |
        kubectl delete database orders --wait=false; sleep 2
        kubectl scale deployment operator --replicas=1; sleep 3
        for database in $(kubectl get databases -o name); do
          kubectl delete configmap ${database#*/} -n backups; sleep 2
          kubectl patch $database --type=merge -p '{"metadata":{"finalizers":null}}'
        done
    restart: true
readings:
  finalizers: { resource: databases.example.com, path: metadata.finalizers }
  deletedAt: { resource: databases.example.com, path: metadata.deletionTimestamp }
  databases: { resource: databases.example.com }
  entries: { resource: configmaps, namespace: backups, name: orders }
show:
  code: false
  picture:
    name: store
    store:
      shape: records
      label: { en: What the API server stores, zh-cn: API 服务器保存的内容 }
      heading: [{ when: { delete: 0 }, text: { en: At first, zh-cn: 起初 } }, { when: { ready: 0 }, text: { en: You delete it, zh-cn: 你删除了它 } }, { en: The operator acts, zh-cn: Operator 处理 }]
      keys:
        - label: Database `orders`
          value:
            - { when: { deletedAt: "*" }, text: { en: "marked, and kept by its finalizer", zh-cn: 已标记删除，被 Finalizer 留住 } }
            - { when: { finalizers: "*" }, text: { en: has a finalizer, zh-cn: 有 Finalizer } }
            - { when: { databases: 1 }, text: { en: has no finalizer, zh-cn: 没有 Finalizer } }
        - label: { en: Its backup entry, zh-cn: 它的备份条目 }
          value: [{ when: { entries: 1, databases: 0 }, is: bad, text: { en: left behind, zh-cn: 被遗留 } }, { when: { entries: 1 }, text: { en: stored, zh-cn: 已保存 } }]
      next: { when: { delete: 0 }, text: { en: The Database will be deleted while the operator is down, zh-cn: Database 将在 Operator 停机期间被删除 } }
      readers:
        - label: Operator
          shape: controller
          asks: { en: sees only what is stored when it returns, zh-cn: 回来时只能看到当时保存的内容 }
          gets:
            - { when: { ready: 0 }, is: bad, text: { en: is down, zh-cn: 已停机 } }
            - { when: { databases: 1 }, is: good, text: { en: "finds the marked Database, and cleans up", zh-cn: 发现被标记的 Database，开始清理 } }
            - { when: { entries: 1 }, text: { en: "is back, but finds no Database, so it does nothing", zh-cn: 已恢复，但没有发现 Database，什么也不做 } }
            - { is: good, text: { en: has cleaned up, zh-cn: 已清理完毕 } }
narration:
  - when: { delete: 0 }
    text:
      en: The Database has a backup entry, and the operator is down.
      zh-cn: Database 有一个备份条目，而 Operator 停机了。
  - when: { databases: 1, entries: 1 }
    text:
      en: The Database is marked as deleted, and waits for the operator.
      zh-cn: Database 被标记为已删除，正在等待 Operator。
  - when: { databases: 1 }
    text:
      en: The operator is back. It finds the Database, and removes the backup entry.
      zh-cn: Operator 回来了。它发现了这个 Database，删掉了备份条目。
  - when: { entries: 0 }
    text:
      en: The operator has removed the finalizer, and nothing is left behind.
      zh-cn: Operator 去掉了 Finalizer，什么也没有留下。
  - when: { ready: 0 }
    text:
      en: The Database is gone, and the operator is still down.
      zh-cn: Database 已经消失，Operator 还没有回来。
  - text:
      en: The operator is back, and finds nothing to reconcile. The backup entry stays.
      zh-cn: Operator 回来了，却没有任何东西可以调谐。备份条目留了下来。
claims:
  - says: the backup entry is left behind
    steps: [press: delete, finish, expect: { databases: 0, entries: 1 }]
  - says: nothing is left behind
    steps:
      - choose: { finalizer: With a finalizer }
      - expect: { databases: 1, entries: 1 }
      - finish
      - expect: { databases: 0, entries: 0 }
---
apiVersion: example.com/v1
kind: Database
metadata: { name: orders }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: orders, namespace: backups }
---
# Stands for the operator. The button's script performs its reconcile.
apiVersion: apps/v1
kind: Deployment
metadata: { name: operator }
spec:
  replicas: 0
  selector: { matchLabels: { app: operator } }
  template:
    metadata: { labels: { app: operator } }
    spec:
      containers: [{ name: operator, image: "busybox:1.37", command: [sleep, 1d] }]
