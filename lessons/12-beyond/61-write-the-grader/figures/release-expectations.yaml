apiVersion: kubefold/v1
kind: Figure
title: { en: A release with a customer watching, zh-cn: 有顾客盯着的发布 }
warmUp: 20s
duration: 20s
speed: 2
clients: [{ service: web }]
buttons:
  - name: release
    label: { en: Release 6.9, zh-cn: 发布 6.9 }
    steps: [kubectl set image deployments/web web=wordpress:6.9]
    restart: true
  - name: typo
    label: { en: Release a misspelt image, zh-cn: 发布拼错的镜像 }
    steps: [kubectl set image deployments/web web=wordpres:6.9]
    restart: true
readings:
  updated: { where: { "spec.containers[0].image": "wordpress:6.9", status.phase: Running } }
show:
  code: false
  lanes: 4
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: { en: During the release, zh-cn: 发布期间 }, note: { en: "Is every request answered?", zh-cn: 每个请求都有响应吗？ } }
        - { label: { en: At the end, zh-cn: 结束时 }, note: { en: "Do both Pods run 6.9?", zh-cn: 两个 Pod 都运行 6.9 吗？ } }
      requests:
        - label: { en: A test that looks afterwards, zh-cn: 事后才看的测试 }
          at:
            - [{ when: { after: start }, is: unreached }, { is: skip, text: { en: It does not look, zh-cn: 它不看 } }]
            - - { when: { updated: 2, ready: 2, pods: 2 }, text: { en: Both do, zh-cn: 两个都是 } }
              - { when: { elapsed: <20 }, is: wait, text: { en: "{updated} of 2 so far", zh-cn: "目前有 {updated} 个" } }
              - { is: stop, text: { en: "{updated} of 2 do", zh-cn: "2 个中有 {updated} 个" } }
          result:
            - { when: { after: start } }
            - { when: { updated: 2, ready: 2, pods: 2, failed: ">0" }, is: bad, text: { en: Misses the failed requests, zh-cn: 漏掉了失败的请求 } }
            - { when: { updated: <2, elapsed: ">=20" }, is: good, text: { en: Finds the problem, zh-cn: 发现了问题 } }
        - label: { en: A test that keeps sending requests, zh-cn: 不断发请求的测试 }
          at:
            - - { when: { after: start }, is: unreached }
              - { when: { failed: ">0" }, is: stop, text: { en: "{failed} failed while Pods were replaced", zh-cn: "替换 Pod 时有 {failed} 个失败" } }
              - { when: { elapsed: <20 }, is: wait, text: { en: None has failed so far, zh-cn: 目前没有失败 } }
              - { en: None failed, zh-cn: 没有失败 }
            - { is: skip, text: { en: It does not look, zh-cn: 它不看 } }
          result:
            - { when: { after: start } }
            - { when: { failed: ">0" }, is: good, text: { en: Finds the problem, zh-cn: 发现了问题 } }
            - { when: { updated: <2, elapsed: ">=20" }, is: bad, text: { en: Misses the stuck release, zh-cn: 漏掉了卡住的发布 } }
narration:
  - when: { after: start }
    text:
      en: Two Pods run version 6.8, and every request is answered.
      zh-cn: 两个 Pod 运行着 6.8 版，每个请求都有响应。
  - when: { after: typo }
    text:
      en: The new Pod cannot start, so the old ones keep serving.
      zh-cn: 新 Pod 起不来，旧的就继续提供服务。
  - when: { updated: 2, pods: 2, ready: 2 }
    text:
      en: Both Pods run 6.9, and look healthy. Only a test that watches all the time sees what happened on the way.
      zh-cn: 两个 Pod 都换成了 6.9，看上去一切正常。只有全程观察的测试才能看到中途发生了什么。
  - text:
      en: The Pods are replaced, one at a time.
      zh-cn: Pod 正在被逐个替换。
claims:
  - says: some requests failed on the way
    steps: [press: release, finish, expect: { failed: ">0", updated: 2, ready: 2, picture.passed: 2/0 }]
  - says: Not one request failed, and yet the release never happened
    steps: [press: typo, finish, expect: { failed: 0, updated: 0, ready: 2, picture.passed: 1/2 }]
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
          image: wordpress:6.8
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
