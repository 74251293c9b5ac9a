id: ckad/canary
level: exam
minutes: 7
exam: { domain: deployment, points: 7, lesson: workloads/canary }
world: { nodes: 1, seed: 4 }
scene:
  apply: [scene/kiosk.yaml]
  verify:
    - { command: kubectl exec reader -- curl -s http://kiosk, contains: the morning paper }
protect: true
tasks:
  share:
    keep:
      - { object: { resource: resourcequotas, name: square }, paths: [spec.hard] }
      - { object: { resource: services, name: kiosk }, paths: [spec.selector, spec.ports], replaceable: true }
      - { object: { resource: deployments.apps, name: kiosk }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
    mode: level
    weight: 4
    check:
      all:
        - { object: { resource: deployments.apps, name: kiosk-evening }, where: { spec.template.metadata.labels.paper: evening } }
        - { object: { resource: deployments.apps, name: kiosk }, where: { spec.template.metadata.labels.paper: morning } }
        - { object: { resource: deployments.apps, name: kiosk-evening }, where: { spec.replicas: 2, status.readyReplicas: 2 }, message: not-two }
        - { object: { resource: deployments.apps, name: kiosk }, where: { spec.replicas: 6, status.readyReplicas: 6 }, message: not-six }
        - { count: { resource: pods, labels: { app: kiosk, paper: evening } }, min: 2, message: canary-not-selected }
        - { count: { resource: pods, labels: { app: kiosk } }, where: { status.phase: Running }, min: 8, max: 8 }
        - { routes: { name: kiosk }, to: { labels: { app: kiosk } }, port: 80 }
        - command: >-
            echo "=$(for ip in $(kubectl get pods -l app=kiosk,paper=evening -o jsonpath='{.items[*].status.podIP}');
            do ssh node-1 curl -s -m 2 http://$ip:5678; done | sort -u)="
          contains: =the evening paper=
          message: nobody-reads
  gently:
    mode: level
    weight: 3
    check:
      # The quota would hide a larger surge, so the fields are checked. maxUnavailable is rounded down, and maxSurge up.
      all:
        - { object: { resource: deployments.apps, name: kiosk }, where: { spec.strategy.type: RollingUpdate } }
        - command: >-
            kubectl get deployment kiosk -o json | jq '.spec.replicas as $n | .spec.strategy.rollingUpdate |
            (.maxUnavailable | if type == "string" then (rtrimstr("%") | tonumber) * $n < 100 else . == 0 end)
            and .maxSurge != 0 and .maxSurge != "0%"'
          contains: "true"
          message: too-few
        - command: >-
            kubectl get deployment kiosk -o json | jq '.spec.replicas as $n | .spec.strategy.rollingUpdate.maxSurge |
            if type == "string" then (rtrimstr("%") | tonumber) * $n <= 100 else . <= 1 end'
          contains: "true"
          message: surge-too-high
