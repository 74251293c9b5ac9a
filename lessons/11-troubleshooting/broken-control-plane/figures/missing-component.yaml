apiVersion: kubefold/v1
kind: Figure
title: { en: Ask for a third web server, zh-cn: 再要一个 Web 服务器 }
cluster: { preset: control-plane }
warmUp: 8s
duration: 20s
speed: 4
clients:
  - { name: admin, label: kubectl, command: kubectl get deployment web }
  - { name: customers, label: { en: Customers, zh-cn: 顾客 }, service: web }
settings:
  - name: missing
    label: { en: Take away, zh-cn: 拿走 }
    restart: true
    press: scale
    options:
      - label: { en: Nothing, zh-cn: 无 }
      - label: { en: Scheduler, zh-cn: 调度器 }
        steps: [ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root, sleep 10]
      - label: { en: Controller manager, zh-cn: 控制器管理器 }
        steps: [ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root, sleep 10]
      - label: { en: API server, zh-cn: API 服务器 }
        steps: [ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root, sleep 10]
      - label: etcd
        steps: [ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root, sleep 10]
buttons:
  - { name: scale, label: { en: Scale to 3, zh-cn: 扩容到 3 个 }, steps: [kubectl scale deployment web --replicas=3 --request-timeout=2s] }
readings:
  desired: { resource: deployments.apps, name: web, path: spec.replicas }
counters:
  - { measure: customers.failed, label: { en: failed requests of customers, zh-cn: 个顾客请求失败 }, badIf: ">0" }
show:
  timeline: false
  only: app=web
  output: 1
  picture:
    name: pipeline
    pipeline:
      gates:
        - label: { en: API server, zh-cn: API 服务器 }
          shape: program
          within: { en: Control plane, zh-cn: 控制平面 }
          note: [{ when: { missing: API server }, is: bad, text: { en: taken away, zh-cn: 已被拿走 } }, { en: takes the request, zh-cn: 接收请求 }]
        - label: etcd
          shape: disk
          within: { en: Control plane, zh-cn: 控制平面 }
          note: [{ when: { missing: etcd }, is: bad, text: { en: taken away, zh-cn: 已被拿走 } }, { en: "stores `replicas: {desired}`", zh-cn: "保存 `replicas: {desired}`" }]
        - label: { en: Controller manager, zh-cn: 控制器管理器 }
          shape: controller
          within: { en: Control plane, zh-cn: 控制平面 }
          note: [{ when: { missing: Controller manager }, is: bad, text: { en: taken away, zh-cn: 已被拿走 } }, { en: creates the Pod, zh-cn: 创建 Pod }]
        - label: { en: Scheduler, zh-cn: 调度器 }
          shape: scheduler
          within: { en: Control plane, zh-cn: 控制平面 }
          note: [{ when: { missing: Scheduler }, is: bad, text: { en: taken away, zh-cn: 已被拿走 } }, { en: gives it a node, zh-cn: 为它分配节点 }]
      requests:
        - label: kubectl
          shape: user
          note: { en: scale to 3, zh-cn: 扩容到 3 个 }
          at:
            - - { when: { scale: 0 }, is: unreached, text: { en: Not sent yet, zh-cn: 尚未发送 } }
              - { when: { admin.failing: 1, missing: API server }, is: stop, text: { en: No connection, zh-cn: 无法连接 } }
            - [{ when: { desired: 2 }, is: stop, text: { en: Not stored, zh-cn: 没有保存 } }, { en: Stored, zh-cn: 已保存 }]
            - [{ when: { pods: 2 }, is: stop, text: { en: No third Pod, zh-cn: 没有第三个 Pod } }, { en: Created, zh-cn: 已创建 }]
            - [{ when: { pending: 1 }, is: stop, text: Pending }, { en: Scheduled, zh-cn: 已调度 }]
          result: [{ when: { ready: 3 }, is: good, text: { en: "{ready} Pods serve", zh-cn: "{ready} 个 Pod 在服务" } }, { en: "{ready} Pods serve", zh-cn: "{ready} 个 Pod 在服务" }]
narration:
  - when: { missing: Scheduler }
    text: { en: "The third Pod is created, but it gets no node.", zh-cn: 第三个 Pod 会被创建出来，却分不到节点。 }
  - when: { missing: Controller manager }
    text: { en: "The new number is stored, but nothing acts on it.", zh-cn: 新的副本数会被保存，却没有组件去执行。 }
  - when: { missing: API server }
    text: { en: kubectl has nothing to connect to., zh-cn: kubectl 无处可连。 }
  - when: { missing: etcd }
    text: { en: The API server can neither read nor store the Deployment., zh-cn: API 服务器既读不到 Deployment，也存不了。 }
  - text: { en: "With all four components, a new Pod is running within seconds.", zh-cn: 四个组件都在时，新 Pod 几秒钟就能运行起来。 }
claims:
  - says: a new Pod is running within seconds
    steps: [press: scale, finish, expect: { ready: 3, admin.failing: 0, picture.passed: 4 }]
  - says: Without the scheduler, the third Pod is created
    steps: [choose: { missing: Scheduler }, finish, expect: { pods: 3, pending: 1, admin.failing: 0, customers.failed: 0, picture.passed: 3 }]
  - says: the Deployment says 3, and no Pod appears
    steps: [choose: { missing: Controller manager }, finish, expect: { pods: 2, output: "*scaled*", admin.failing: 0, customers.failed: 0, picture.passed: 2 }]
  - says: Without the API server, kubectl fails
    steps: [choose: { missing: API server }, finish, expect: { pods: 2, admin.failing: 1, customers.failed: 0, picture.passed: 0 }]
  - says: without etcd it fails too
    steps: [choose: { missing: etcd }, finish, expect: { pods: 2, admin.failing: 1, customers.failed: 0, picture.passed: 1 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
