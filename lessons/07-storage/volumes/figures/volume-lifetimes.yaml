apiVersion: kubefold/v1
kind: Figure
title: { en: An order in a volume, zh-cn: 卷里的订单 }
duration: 3s
prepare:
  - kubectl exec $POD -- sh -c 'echo order 42 > /usr/share/nginx/html/order'
clients:
  - { label: { en: Customer, zh-cn: 顾客 }, pod: app=web, path: /order, show: response }
settings:
  - name: volume
    label: { en: Volume, zh-cn: 卷 }
    object: Deployment/web
    field: spec.template.spec.volumes
    options:
      - label: emptyDir
        value: [{ name: orders, emptyDir: {} }]
      - label: hostPath
        value: [{ name: orders, hostPath: { path: /srv/orders, type: DirectoryOrCreate } }]
    restart: true
buttons:
  - name: crash
    label: { en: Crash the container, zh-cn: 让容器崩溃 }
    steps: [crash: $POD]
    restart: true
  - name: delete
    label: { en: Delete the Pod, zh-cn: 删除 Pod }
    steps: [kubectl delete pod $POD]
    restart: true
show:
  timeline: false
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: { en: Container, zh-cn: 容器 }, shape: program, note: { en: replaced after a crash, zh-cn: 崩溃后被替换 }, within: Pod, withinShape: pod }
        - label: emptyDir
          note: { en: lasts as long as the Pod, zh-cn: 与 Pod 同寿 }
          within: Pod
          shape: disk
          only: { volume: emptyDir }
        - label: hostPath
          note: { en: outlasts the Pod, zh-cn: Pod 删除后仍在 }
          within: { en: Node, zh-cn: 节点 }
          withinShape: node
          shape: disk
          only: { volume: hostPath }
      requests:
        - label: { en: A customer reads the order, zh-cn: 顾客读取订单 }
          at:
            - - { when: { client.response: [order 42, HTTP 404] }, text: { en: running, zh-cn: 运行中 } }
              - { is: stop, text: { en: not running, zh-cn: 未运行 } }
            - - { when: { client.response: HTTP 404 }, is: stop, text: { en: no such file, zh-cn: 没有这个文件 } }
              - { en: has the file, zh-cn: 有这个文件 }
            - - { when: { client.response: HTTP 404 }, is: stop, text: { en: no such file, zh-cn: 没有这个文件 } }
              - { en: has the file, zh-cn: 有这个文件 }
          result:
            - { when: { client.failing: 1 }, is: bad, text: "`{client.response}`" }
            - { is: good, text: "`{client.response}`" }
narration:
  - when: { after: [start, volume], volume: emptyDir }
    text:
      en: The order is in a directory that belongs to the Pod.
      zh-cn: 订单保存在属于 Pod 的目录中。
  - when: { after: [start, volume] }
    text:
      en: The order is in `/srv/orders` on the node.
      zh-cn: 订单保存在节点的 `/srv/orders` 中。
  - when: { client.response: HTTP 404 }
    text:
      en: The new Pod got a new, empty directory. The order is gone.
      zh-cn: 新 Pod 得到的是一个新的空目录，订单不见了。
  - when: { client.failing: 1 }
    text:
      en: The shop is down until a new container has started.
      zh-cn: 新容器启动之前，茶店无法访问。
    speed: 0.2
  - when: { after: crash }
    text:
      en: Each try begins with the order saved. After a crash, the new container finds it in the same volume.
      zh-cn: 每次尝试都从订单已保存时开始。崩溃后，新容器在同一个卷里找到了订单。
  - text:
      en: The new Pod mounts the same directory of the node, and finds the order.
      zh-cn: 新 Pod 挂载了节点上的同一个目录，找到了订单。
claims:
  - says: The order survives the crash
    steps:
      - press: crash
      - finish
      - expect: { client.response: order 42, restarts: 1 }
  - says: The new Pod got a new, empty directory
    steps:
      - press: delete
      - finish
      - expect: { client.response: HTTP 404, ready: 1 }
  - says: the order survives both
    steps:
      - choose: { volume: hostPath }
      - press: crash
      - finish
      - expect: { client.response: order 42, restarts: 1 }
      - press: delete
      - finish
      - expect: { client.response: order 42 }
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
          emptyDir: {}
