apiVersion: kubefold/v1
kind: Figure
title: { en: A missing password, zh-cn: 还不存在的密码 }
warmUp: 5s
duration: 260s
speed: 20
settings:
  - name: route
    label: { en: Pass it as, zh-cn: 传递方式 }
    object: Pod/web
    field: spec
    options:
      - label: { en: Variable, zh-cn: 环境变量 }
        value:
          containers:
            - name: web
              image: nginx:1.27
              env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }]
      - label: { en: File, zh-cn: 文件 }
        value:
          containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: db, mountPath: /etc/db }] }]
          volumes: [{ name: db, secret: { secretName: db, items: [{ key: password, path: password }] } }]
    restart: true
buttons:
  - name: create
    label: { en: Create the Secret, zh-cn: 创建 Secret }
    steps: [kubectl create secret generic db --from-literal=password=s3cret]
show:
  picture: { name: config-values }
  actors: [{ name: kubelet, acts: [start, config-retry, mount-retry] }]
  code: false
narration:
  - when: { picture.status: Running }
    text:
      en: The Pod has started by itself. The Secret holds base64, and the container gets the plain text.
      zh-cn: Pod 自行启动了。Secret 中保存的是 base64，容器得到的是明文。
  - when: { create: 1 }
    text:
      en: The Secret exists. The kubelet finds it on its next attempt.
      zh-cn: Secret 已存在，kubelet 下次重试时就会找到它。
  - when: { route: Variable }
    text:
      en: The kubelet cannot set the variable, so it does not create the container.
      zh-cn: kubelet 无法设置环境变量，因此不会创建容器。
  - text:
      en: The kubelet cannot mount the volume, so the Pod stays in `ContainerCreating`.
      zh-cn: kubelet 无法挂载卷，因此 Pod 停留在 `ContainerCreating`。
claims:
  - says: The Secret holds base64, and the container gets the plain text
    steps:
      - expect: { picture.status: CreateContainerConfigError }
      - press: create
      - until: { picture.status: Running }
      - expect: { picture.stored: czNjcmV0, picture.env: s3cret }
  - says: the Pod stays in ContainerCreating
    steps:
      - choose: { route: File }
      - finish
      - expect: { picture.status: ContainerCreating }
      - press: create
      - until: { picture.status: Running, picture.volume: s3cret }
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
