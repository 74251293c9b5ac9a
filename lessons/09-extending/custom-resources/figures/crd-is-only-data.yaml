apiVersion: kubefold/v1
kind: Figure
title: { en: A kind without a controller, zh-cn: 没有控制器的类别 }
file: crd.yaml
cluster:
  nodes: 1
  setup:
    - |
      echo '{"apiVersion":"data.example.com/v1","kind":"Database","metadata":{"name":"orders"},"spec":{"engine":"mysql"}}' > orders.json
warmUp: 2s
duration: 6s
speed: 2
buttons:
  - name: create
    label: { en: Create both, zh-cn: 两个都创建 }
    steps: [kubectl create deployment web --image=nginx:1.27, kubectl create -f orders.json]
    restart: true
  - name: remove
    label: { en: Delete the CRD, zh-cn: 删除 CRD }
    steps: [kubectl delete crd databases.data.example.com --ignore-not-found]
readings:
  definitions: { resource: customresourcedefinitions.apiextensions.k8s.io }
  deployments: { resource: deployments.apps }
  replicaSets: { resource: replicasets.apps }
  databases: { resource: databases.data.example.com }
show:
  code: false
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: { en: API server, zh-cn: API 服务器 }, shape: program, note: { en: "Does it know the kind?", zh-cn: 它认识这个类别吗？ } }
        - { label: etcd, note: { en: stores the object, zh-cn: 保存对象 }, shape: disk }
        - { label: { en: Controller, zh-cn: 控制器 }, shape: controller, note: { en: "There is one for Deployments, and none for Databases", zh-cn: Deployment 有控制器，Database 没有 } }
      requests:
        - label: Deployment
          shape: record
          note: "`web`"
          at:
            - { en: It is built in, zh-cn: 内置类别 }
            - [{ when: { deployments: 0 }, is: wait, text: { en: Not created yet, zh-cn: 尚未创建 } }, { en: Stored, zh-cn: 已保存 }]
            - [{ when: { replicaSets: 0 }, is: wait }, { en: Creates a ReplicaSet, zh-cn: 创建 ReplicaSet }]
          result: [{ when: { pods: 0 }, text: { en: No Pod, zh-cn: 没有 Pod } }, { is: good, text: "Pod\n{statuses}" }]
        - label: Database
          shape: record
          note: "`orders`"
          at:
            - [{ when: { definitions: 0 }, is: stop, text: { en: The CRD is gone, zh-cn: CRD 已删除 } }, { en: The CRD defines it, zh-cn: 由 CRD 定义 }]
            - [{ when: { databases: 0 }, is: wait, text: { en: Not created yet, zh-cn: 尚未创建 } }, { en: Stored, zh-cn: 已保存 }]
            - { is: stop, text: { en: Nothing acts on it, zh-cn: 没有程序处理它 } }
          result: { en: No Pod, zh-cn: 没有 Pod }
narration:
  - when: { after: remove }
    text: { en: "The kind is gone, and so is every Database.", zh-cn: 类别没了，所有的 Database 也都没了。 }
  - when: { after: create }
    text: { en: "Both are stored, but only the Deployment has a controller.", zh-cn: 两个对象都存下了，但只有 Deployment 有控制器。 }
  - text: { en: The API server knows both kinds., zh-cn: 这两个类别 API 服务器都认识。 }
claims:
  - says: only the Deployment has a controller
    steps: [press: create, finish, expect: { databases: 1, pods: 1, ready: 1, picture.passed: 3/2 }]
  - says: When the CRD went, the Database went with it
    steps: [press: create, finish, press: remove, finish, expect: { databases: 0, pods: 1, picture.passed: 3/0 }]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: databases.data.example.com }
spec:
  group: data.example.com
  scope: Namespaced
  names: { kind: Database, plural: databases }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { engine: { type: string } } }
