apiVersion: kubefold/v1
kind: Figure
title: { en: "Does a new value reach the Pod?", zh-cn: 新的值能到达 Pod 吗？ }
cluster:
  setup:
    - mkdir app
    - >-
      echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {app: web}},
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27",
      env: [{name: DISCOUNT, valueFrom: {configMapKeyRef: {name: shop, key: discount}}}]}]}}}}' > app/web.yaml
    - "echo 'resources: [web.yaml]' > app/kustomization.yaml"
    - "echo 'configMapGenerator: [{name: shop, literals: [discount=10%]}]' >> app/kustomization.yaml"
warmUp: 1s
duration: 8s
speed: 2
settings:
  - name: naming
    label: { en: Name of the ConfigMap, zh-cn: ConfigMap 的名字 }
    options:
      - label: { en: Fixed, zh-cn: 固定 }
        steps: ["echo 'generatorOptions: {disableNameSuffixHash: true}' >> app/kustomization.yaml", kubectl apply -k app, sleep 15]
      - label: { en: From its content, zh-cn: 由内容决定 }
        steps: [kubectl apply -k app, sleep 15]
    restart: true
    press: change
buttons:
  - name: change
    label: { en: Change the discount, zh-cn: 修改折扣 }
    steps: ["sed -i s/10%/20%/ app/kustomization.yaml && kubectl apply -k app"]
    restart: true
readings:
  reference: { resource: deployments.apps, name: web, path: "spec.template.spec.containers[0].env[0].valueFrom.configMapKeyRef.name" }
  updated: { resource: configmaps, where: { data.discount: 20% } }
  generation: { resource: deployments.apps, name: web, path: metadata.generation }
show:
  code: false
  picture:
    name: pipeline
    pipeline:
      values:
        env: kubectl exec deploy/web -- printenv DISCOUNT
        stored: grep -o '[0-9]*%' app/kustomization.yaml
      gates:
        - { label: ConfigMap, shape: record, note: "`{reference}`" }
        - { label: { en: Pod template, zh-cn: Pod 模板 }, shape: record, note: { en: refers to that name, zh-cn: 引用这个名字 } }
        - { label: Pod, shape: pod, note: { en: reads the value only at its start, zh-cn: 只在启动时读取值 } }
      requests:
        - label: { en: Discount, zh-cn: 折扣 }
          note: "{stored}"
          at:
            - - { when: { change: 0 }, text: { en: "Holds {stored}", zh-cn: "存着 {stored}" } }
              - { when: { generation: 1 }, text: { en: "New content, same name", zh-cn: 内容变了，名字没变 } }
              - { en: "New content, so a new name", zh-cn: 内容变了，名字也变 }
            - - { when: { change: 0 } }
              - { when: { generation: 1, env: 10% }, is: stop, text: { en: "Unchanged, so no rollout", zh-cn: 没有变化，不会更新 Pod } }
              - { when: { generation: 2 }, text: { en: "Changed, so a rollout starts", zh-cn: 有变化，于是开始更新 } }
            - - { when: { change: 0 } }
              - { when: { env: 20% }, text: { en: Replaced by a new Pod, zh-cn: 已换成新 Pod } }
              - { is: wait, text: { en: Being replaced, zh-cn: 正在替换 } }
          result:
            - { when: { env: 20% }, is: good, text: { en: "Shop has {env}", zh-cn: "茶店用 {env}" } }
            - { when: { change: 0 }, text: { en: "Shop has {env}", zh-cn: "茶店用 {env}" } }
            - { when: { env: 10% }, is: bad, text: { en: "Still {env}", zh-cn: "仍是 {env}" } }
narration:
  - when: { change: 0 }
    text: { en: The container has the value that is stored., zh-cn: 容器里的值和存储的值一致。 }
  - when: { generation: 1 }
    text: { en: "The Deployment has not changed, so the container keeps the old value.", zh-cn: Deployment 没有变化，所以容器仍在使用旧值。 }
  - text: { en: "The change from 10% to 20% gives the ConfigMap a new name, so the Deployment replaces the Pod.", zh-cn: 折扣从 10% 改为 20%，ConfigMap 有了新名字，所以 Deployment 会替换 Pod。 }
claims:
  - says: the ConfigMap changed and the container did not
    steps: [expect: { updated: 0 }, press: change, finish, expect: { updated: 1, picture.passed: 1, fewestReady: 1, restarts: 0, generation: 1 }]
  - says: the Pod was replaced
    steps: [choose: { naming: From its content }, finish, expect: { picture.passed: 3, reference: shop-*, generation: 2 }]
