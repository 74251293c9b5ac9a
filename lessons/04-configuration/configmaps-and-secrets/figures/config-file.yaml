apiVersion: kubefold/v1
kind: Figure
title: { en: "One key, three ways", zh-cn: 一个键，三种方式 }
warmUp: 5s
duration: 100s
speed: 20
settings:
  - name: discount
    label: { en: Discount, zh-cn: 折扣 }
    object: ConfigMap/shop
    field: data.discount
    options: [0%, 20%, 50%]
show:
  picture: { name: config-values }
  actors: [{ name: kubelet, acts: [refresh-volume, volume-sync] }]
  code: false
narration:
  - when: { picture.outdated: 0 }
    text:
      en: The container has the current value in all three places.
      zh-cn: 容器在这三个位置都拥有当前的值。
  - when: { picture.outdated: 2 }
    text:
      en: The kubelet has rewritten the file in the volume. The other two keep the value from the start.
      zh-cn: kubelet 已重写了卷中的文件。另外两处仍是启动时的值。
  - text:
      en: Nothing happens until the kubelet next syncs the Pod.
      zh-cn: 在 kubelet 下一次同步这个 Pod 之前，什么都不会发生。
claims:
  - says: The kubelet has rewritten the file in the volume
    steps:
      - choose: { discount: 20% }
      - expect: { picture.outdated: 3 }
      - finish
      - expect: { picture.volume: 20%, picture.env: 0%, picture.subPath: 0%, restarts: 0 }
  - says: within about a minute and a half
    steps:
      - choose: { discount: 50% }
      - until: { picture.volume: 50% }
      - expect: { elapsed: "<95" }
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
          volumeMounts:
            - { name: config, mountPath: /etc/shop }
            - { name: config, mountPath: /etc/discount, subPath: discount }
      volumes: [{ name: config, configMap: { name: shop } }]
