apiVersion: kubefold/v1
kind: Figure
title: { en: A controller that counts, zh-cn: 会清点数量的控制器 }
file: web.yaml
duration: 24s
speed: 2
settings:
  - name: controller
    label: { en: Controller, zh-cn: 控制器 }
    options:
      - { label: { en: Running, zh-cn: 运行 }, steps: [start: replicaset-controller] }
      - { label: { en: Stopped, zh-cn: 停止 }, steps: [stop: replicaset-controller] }
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除一个 Pod }
    steps: [kubectl delete pod $POD]
readings:
  desired: { resource: deployments.apps, name: web, path: spec.replicas }
show:
  records: [[deployments]]
  actors: [replicaset-controller]
  columns: 4
  code: false
  timeline: false
narration:
  - when: { controller: Stopped, pods: <desired }
    text:
      en: There are too few Pods, and the controller has missed the deletion.
      zh-cn: Pod 不够了，而控制器错过了删除事件。
  - when: { controller: Stopped }
    text:
      en: "The controller is stopped. The Pods keep running without it. It counts them again when it returns, so it can afford to miss events."
      zh-cn: 控制器已停止，Pod 照常运行。它恢复后会重新清点，所以错过事件也不要紧。
  - text:
      en: The controller counts the Pods, and creates as many as are missing.
      zh-cn: 控制器清点 Pod，缺几个就创建几个。
claims:
  - says: the gap closes as soon as it is back
    steps:
      - choose: { controller: Stopped }
      - wait: 4s
      - expect: { ready: 3 }
      - press: delete
      - wait: 2s
      - press: delete
      - wait: 6s
      - expect: { pods: 1 }
      - choose: { controller: Running }
      - wait: 1s
      - expect: { pods: 3 }
      - wait: 6s
      - expect: { ready: 3, mostPods: 3 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "nginx:1.27" }]
