apiVersion: kubefold/v1
kind: Figure
title: { en: Three ways to the same Pod, zh-cn: 通往同一个 Pod 的三个入口 }
cluster: { nodes: 1, addOns: [ingress-controller] }
warmUp: 10s
duration: 8s
clients:
  - { name: front, label: { en: To the Ingress, zh-cn: 访问 Ingress }, command: "curl -sf -H Host:shop.example http://172.18.0.3:30080/" }
  - { name: middle, label: { en: To the Service, zh-cn: 访问 Service }, service: web }
  - { name: back, label: { en: To the Pod, zh-cn: 访问 Pod }, pod: app=web }
settings:
  - name: fault
    label: { en: Break, zh-cn: 破坏 }
    restart: true
    options:
      - label: { en: Nothing, zh-cn: 无 }
      - label: Ingress
        steps: ['kubectl patch ingress shop -p ''{"spec":{"ingressClassName":"other"}}''']
      - label: Service
        steps: [kubectl set selector service web app=shop]
      - label: Pod
        steps: ['kubectl patch deployment web -p ''{"spec":{"template":{"spec":{"containers":[{"name":"web","command":["sleep","1d"]}]}}}}''']
readings:
  class: { resource: ingresses.networking.k8s.io, path: spec.ingressClassName }
  selected: { resource: services, name: web, path: spec.selector.app }
show:
  timeline: false
  only: app=web
  code: false
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: Ingress, shape: record, note: { en: "class `{class}`", zh-cn: "类 `{class}`" } }
        - { label: Service, note: { en: "selects `app={selected}`", zh-cn: "选择 `app={selected}`" }, shape: service }
        - { label: Pod, note: "`app=web`", shape: pod }
      requests:
        - label: { en: To the Ingress, zh-cn: 访问 Ingress }
          at:
            - { when: { front.failing: 1, middle.failing: 0 }, is: stop, text: { en: No route, zh-cn: 没有路由 } }
            - { when: { front.failing: 1, endpoints: 0 }, is: stop, text: { en: No endpoint, zh-cn: 没有端点 } }
            - { when: { front.failing: 1 }, is: stop, text: { en: No answer, zh-cn: 没有回应 } }
          result: [{ when: { front.failing: 1 }, is: bad, text: { en: Fails, zh-cn: 失败 } }, { is: good, text: { en: Works, zh-cn: 成功 } }]
        - label: { en: To the Service, zh-cn: 访问 Service }
          at:
            - { is: skip, text: { en: bypassed, zh-cn: 绕过 } }
            - { when: { middle.failing: 1, endpoints: 0 }, is: stop, text: { en: No endpoint, zh-cn: 没有端点 } }
            - { when: { middle.failing: 1 }, is: stop, text: { en: No answer, zh-cn: 没有回应 } }
          result: [{ when: { middle.failing: 1 }, is: bad, text: { en: Fails, zh-cn: 失败 } }, { is: good, text: { en: Works, zh-cn: 成功 } }]
        - label: { en: To the Pod, zh-cn: 访问 Pod }
          at:
            - { is: skip, text: { en: bypassed, zh-cn: 绕过 } }
            - { is: skip, text: { en: bypassed, zh-cn: 绕过 } }
            - { when: { back.failing: 1 }, is: stop, text: { en: No answer, zh-cn: 没有回应 } }
          result: [{ when: { back.failing: 1 }, is: bad, text: { en: Fails, zh-cn: 失败 } }, { is: good, text: { en: Works, zh-cn: 成功 } }]
narration:
  - when: { fault: Ingress }
    text: { en: "The Service still answers, so the fault is in front of it.", zh-cn: Service 仍有回应，所以故障在它前面。 }
  - when: { fault: Service }
    text: { en: "The Pod answers and the Service does not, so the fault is between them.", zh-cn: Pod 有回应，Service 没有，所以故障在两者之间。 }
  - when: { fault: Pod }
    text: { en: "Even the Pod does not answer, so begin there.", zh-cn: 连 Pod 都没有回应，那就从它查起。 }
  - text: { en: All three requests arrive., zh-cn: 三种请求都能到达。 }
claims:
  - says: All three requests arrive
    steps: [wait: 2s, expect: { front.failing: 0, middle.failing: 0, back.failing: 0, picture.passed: 3/3/3 }]
  - says: With a broken Ingress, only the first client fails
    steps: [choose: { fault: Ingress }, finish, expect: { front.failing: 1, middle.failing: 0, back.failing: 0, picture.passed: 0/3/3 }]
  - says: With a broken Service, the first two do
    steps: [choose: { fault: Service }, finish, expect: { front.failing: 1, middle.failing: 1, back.failing: 0, picture.passed: 1/1/3 }]
  - says: with a broken Pod, all three
    steps: [choose: { fault: Pod }, finish, expect: { front.failing: 1, middle.failing: 1, back.failing: 1, picture.passed: 2/2/2 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  strategy: { type: Recreate }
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
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: generic
  rules:
    - host: shop.example
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }
