apiVersion: kubefold/v1
kind: Figure
title: { en: A setting as a variable, zh-cn: 作为环境变量的配置 }
warmUp: 5s
duration: 8s
speed: 2
settings:
  - name: discount
    label: { en: Discount, zh-cn: 折扣 }
    object: ConfigMap/shop
    field: data.discount
    options: [0%, 20%, 50%]
buttons:
  - name: restart
    label: { en: Replace the Pod, zh-cn: 替换 Pod }
    steps: [kubectl rollout restart deployment web]
show:
  picture: { name: config-values }
  actors: [{ name: kubelet, acts: [start] }]
  code: false
narration:
  - when: { picture.outdated: 1 }
    text:
      en: The stored value has changed, but the running container still has the old one.
      zh-cn: 存储的值已经改变，运行中的容器却仍在使用旧值。
  - when: { picture.env: "" }
    text:
      en: A new Pod is starting.
      zh-cn: 新的 Pod 正在启动。
  - text:
      en: The kubelet copied the value into the variable when it started this container.
      zh-cn: kubelet 在启动这个容器时，把值复制到了环境变量中。
claims:
  - says: the running container still has the old one
    steps:
      - choose: { discount: 20% }
      - finish
      - expect: { picture.stored: 20%, picture.env: 0% }
  - says: Only a new container gets the new value
    steps:
      - choose: { discount: 50% }
      - press: restart
      - finish
      - expect: { picture.env: 50% }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: shop }
data: { discount: 0% }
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
          env:
            - name: DISCOUNT
              valueFrom: { configMapKeyRef: { name: shop, key: discount } }
