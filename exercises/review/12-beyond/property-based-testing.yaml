lesson: beyond/property-based-testing
tasks:
  shrunk-plan:
    kind: predict
    vary: { catalog: [gallery, invoices] }
    files:
      check.yaml: |
        apiVersion: kubefold/v1
        kind: Check
        metadata: { name: catalog }
        spec:
          duration: 10s
          runs: 8
          faults: { kinds: [PodDeletion], max: 3, minInterval: 1s }
          expect:
          - always: pods.ready().size() >= <<needed>>
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: catalog }
        spec:
          replicas: 3
          selector: { matchLabels: { app: catalog } }
          template:
            metadata: { labels: { app: catalog } }
            spec:
              containers:
              - name: main
                image: nginx
                readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 10 }
    prompt:
      en: "`catalog` has three Pods, and a new one needs ten seconds to become ready. A Check deletes up to three, a second or more apart, and expects that at least <<needed>> are always ready. How many faults does the counterexample have after shrinking?"
      zh-cn: "`catalog` 有三个 Pod，新 Pod 需要十秒才能就绪。一个 Check 最多删除三个 Pod，间隔至少一秒，并期望始终至少有 <<needed>> 个就绪。收缩之后，反例中有几个故障？"
    run: |
      kubefold check scene/check.yaml --verbose > report.txt  # exit 1
      echo faults=$(grep -c 'fault: PodDeletion' report.txt)
    options: [faults=1, faults=2, faults=3]
    cases:
      - { answer: faults=2, needed: 2 }
      - { answer: faults=1, needed: 3 }
    explanation:
      en: Shrinking removes each fault that the failure does not need. What remains is one deletion more than there are spare Pods.
      zh-cn: 收缩会去掉与失败无关的每个故障。剩下的删除次数恰好比备用 Pod 的数量多一。
  missed-mutant:
    kind: predict
    vary: { catalog: [basket, payments] }
    files:
      check.yaml: |
        apiVersion: kubefold/v1
        kind: Check
        metadata: { name: catalog }
        spec:
          duration: 10s
          runs: 1
          steps:
          - run: <<step>>
          expect:
          - always: pods.ready().size() >= 1
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: catalog }
        spec:
          replicas: 3
          strategy: { type: Recreate }
          selector: { matchLabels: { app: catalog } }
          template:
            metadata: { labels: { app: catalog } }
            spec:
              containers:
              - name: main
                image: nginx
                readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 10 }
    prompt:
      en: A mutant of `catalog` has three replicas and the strategy `Recreate`. A Check runs `<<step>>`, and expects that some Pod is always ready. What happens?
      zh-cn: 在 `catalog` 的一个变异体中，副本数为三，策略为 `Recreate`。一个 Check 执行 `<<step>>`，并期望始终有 Pod 就绪。结果如何？
    run: |
      kubefold check scene/check.yaml > report.txt; echo exit=$?
    options:
      - { output: exit=0, en: The Check misses the mutant., zh-cn: Check 漏掉了这个变异体。 }
      - { output: exit=1, en: The Check catches the mutant., zh-cn: Check 发现了这个变异体。 }
      - { output: exit=4, en: The Check is inconclusive., zh-cn: Check 无法得出结论。 }
    cases:
      - { answer: exit=1, exit: 1, step: kubectl rollout restart deployment/catalog }
      - { answer: exit=0, step: kubectl scale deployment/catalog --replicas=2 }
    explanation:
      en: A Check catches a mistake only if some run makes it do harm. The strategy matters when the Pod template changes, and scaling does not change it.
      zh-cn: 只有某次运行让错误造成了损害，Check 才能发现它。策略只在 Pod 模板变化时起作用，而扩缩容不会改变模板。
