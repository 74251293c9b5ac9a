apiVersion: kubefold/v1
kind: Figure
title: { en: Delete it or fix it?, zh-cn: 删掉，还是修好？ }
cluster: { nodes: 1 }
duration: 10s
speed: 2
buttons:
  - { name: delete, label: { en: Delete the Pod, zh-cn: 删除 Pod }, restart: true, steps: [kubectl delete pod -l app=web] }
  - { name: fix, label: { en: Correct the Deployment, zh-cn: 改正 Deployment }, restart: true, steps: ["kubectl set image deployment web web=nginx:1.27"] }
readings:
  template: { resource: deployments.apps, path: "spec.template.spec.containers[0].image" }
show:
  only: app=web
  code: false
  picture:
    name: store
    store:
      shape: records
      values:
        newest: kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1 | sed 's/.*-/web…/'
        image: kubectl get pods --sort-by=.metadata.creationTimestamp -o jsonpath='{.items[-1].spec.containers[0].image}'
      label: { en: Every new Pod is a copy of the template, zh-cn: 每个新 Pod 都是照模板复制的 }
      heading: [{ when: { after: delete }, text: { en: After the deletion, zh-cn: 删除之后 } }, { when: { after: fix }, text: { en: After the correction, zh-cn: 改正之后 } }, { en: At first, zh-cn: 起初 }]
      keys:
        - label: { en: The Deployment's template, zh-cn: Deployment 的模板 }
          value: [{ when: { template: nginx* }, is: good, text: "`image: {template}`" }, { is: bad, text: "`image: {template}`" }]
        - label: { en: ↳ Its newest Pod, zh-cn: ↳ 最新的 Pod }
          value: [{ when: { image: nginx* }, is: good, text: "{newest}\n`image: {image}`" }, { is: bad, text: "{newest}\n`image: {image}`" }]
      next: { when: { after: start }, text: { en: "Which image will the next Pod get?", zh-cn: 下一个 Pod 会用哪个镜像？ } }
      readers:
        - label: kubelet
          asks: { en: "pulls `{image}`", zh-cn: "拉取 `{image}`" }
          gets: [{ when: { ready: 1 }, is: good, text: "{statuses}" }, { when: { statuses: "*Pull*" }, is: bad, text: "{statuses}" }, "{statuses}"]
narration:
  - when: { after: fix }
    text: { en: "The template has changed, so the new Pod gets the right image.", zh-cn: 模板改了，新 Pod 用的是正确的镜像。 }
  - when: { after: delete }
    text: { en: The new Pod comes from the same template., zh-cn: 新 Pod 来自同一个模板。 }
  - text: { en: The template names an image that does not exist., zh-cn: 模板里写的镜像并不存在。 }
claims:
  - says: The template names an image that does not exist
    steps: [expect: { ready: 0, statuses: "*Pull*" }]
  - says: Deleting the Pod gets you a new name and the same error
    steps: [press: delete, finish, expect: { pods: 1, ready: 0, statuses: "*Pull*" }]
  - says: Correcting the Deployment works
    steps: [press: fix, finish, expect: { pods: 1, ready: 1 }]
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
          image: ngnix:1.27
