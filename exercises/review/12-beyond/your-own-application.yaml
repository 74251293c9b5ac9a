lesson: beyond/your-own-application
tasks:
  what-a-stand-in-hides:
    kind: predict
    vary: { catalog: [coupons, billing] }
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: catalog }
        spec:
          selector: { matchLabels: { app: catalog } }
          template:
            metadata: { labels: { app: catalog } }
            spec:
              containers:
              - name: main
                image: registry.example/catalog:1.0
                ports: [{ containerPort: 80 }]
                lifecycle: { preStop: { sleep: { seconds: 5 } } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: catalog }
        spec:
          selector: { app: catalog }
          ports: [{ port: 80 }]
      check.yaml: |
        apiVersion: kubefold/v1
        kind: Check
        metadata: { name: catalog }
        spec:
          manifests: [app.yaml]
          images: <<images>>
          duration: 20s
          runs: 1
          steps:
          - run: kubectl rollout restart deployment/catalog
          expect:
          - always: answers('http://catalog/')
    prompt:
      en: "Your program `catalog` needs 15 seconds to start. Its Deployment has a preStop sleep, but no probe. A Check restarts it, expects that it always answers, and <<what>>. What is the result with `--fail-on warning`?"
      zh-cn: "你的程序 `catalog` 启动需要 15 秒。它的 Deployment 有 preStop 暂停，但没有探针。一个 Check 重启它，期望它始终有响应，并且<<what>>。加上 `--fail-on warning` 运行，结果如何？"
    run: |
      kubefold check scene/check.yaml --fail-on warning > report.txt; echo exit=$?
    options:
      - { output: exit=0, en: The Check passes., zh-cn: Check 通过。 }
      - { output: exit=1, en: "The Check fails, because requests are refused.", zh-cn: Check 失败，因为有请求被拒绝。 }
      - { output: exit=2, en: "The Check is invalid, because the image is unknown.", zh-cn: Check 无效，因为镜像是未知的。 }
      - { output: exit=4, en: "The Check is inconclusive, because it holds only if the program starts at once.", zh-cn: Check 没有结论，因为只有程序立即启动时它才成立。 }
    cases:
      - { answer: exit=4, exit: 4, images: "[]", what: { en: says nothing about the image, zh-cn: 没有对镜像做任何说明 } }
      - answer: exit=1
        exit: 1
        images: "[{ match: registry.example/catalog, startup: 15s }]"
        what: { en: "has `startup: 15s` for the image", zh-cn: "为镜像写了 `startup: 15s`" }
    explanation:
      en: A stand-in starts at once, which would hide a missing readiness probe. Unless the Check states the time, kubefold therefore also tries a slower start, and says that the result depends on it.
      zh-cn: 替身会立即启动，这会掩盖缺少就绪探针的问题。因此，除非 Check 写明了启动时间，kubefold 还会尝试较慢的启动，并指出结果取决于启动时间。
  registry-login:
    kind: do
    vary: { catalog: [wishlist, checkout] }
    manifests: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: catalog }
      spec:
        selector: { matchLabels: { app: catalog } }
        template:
          metadata: { labels: { app: catalog } }
          spec:
            containers:
            - name: main
              image: nginx
    prompt:
      en: The next image of the Deployment `catalog` will be private. Store the login for `registry.example` (user `ci`, password `oolong`) in a Secret named `login`, and make the Pods use it to pull images.
      zh-cn: Deployment `catalog` 的下一个镜像将是私有的。请把 `registry.example` 的登录信息（用户 `ci`，密码 `oolong`）存入名为 `login` 的 Secret，并让 Pod 用它拉取镜像。
    check:
      all:
        - command: kubectl get secret login -o jsonpath='{.data.\.dockerconfigjson}' | base64 -d
          where: { 'auths["registry.example"].username': ci, 'auths["registry.example"].password': oolong }
        - running: { resource: deployments.apps, name: catalog }
          where: { "spec.imagePullSecrets[name=login]": present }
    solution: |
      kubectl create secret docker-registry login --docker-server=registry.example --docker-username=ci --docker-password=oolong
      kubectl patch deployment catalog -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"login"}]}}}}'
    mistakes:
      - kubectl create secret docker-registry login --docker-server=registry.example --docker-username=ci --docker-password=oolong
    explanation:
      en: The Secret alone does nothing. The kubelet uses it when the Pod names it in `imagePullSecrets`.
      zh-cn: 光有 Secret 不起作用。Pod 在 `imagePullSecrets` 里指定了它，kubelet 才会使用。
