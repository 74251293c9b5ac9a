id: scheduling/where-pods-may-go
level: fix
minutes: 20
world: { nodes: 3, seed: 11 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/workloads.yaml]
  verify:
    - { count: { resource: pods, labels: { app: search } }, where: { status.phase: Pending }, min: 2 }
protect: true
compareNewPods: true
tasks:
  label-node:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: search }, paths: [spec.template.spec.nodeSelector], replaceable: true, message: selector-changed }
    check:
      all:
        - object: { resource: deployments.apps, name: search }
          where: { spec.template.spec.nodeSelector.disk: ssd }
          message: selector-changed
        - { object: { resource: nodes, name: node-2 }, where: { metadata.labels.disk: ssd }, message: still-waiting }
        - object: { resource: deployments.apps, name: search }
          where: { status.readyReplicas: 2 }
          message: still-waiting
        - { count: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { metadata.labels.disk: ssd }, max: 1, message: other-nodes }
  taint-node:
    mode: level
    weight: 1
    check:
      object: { resource: nodes, name: node-3 }
      where: { "spec.taints[*].key": dedicated, "spec.taints[*].effect": NoSchedule, "spec.taints[*].value": db }
      message: no-taint
  tolerate-taint:
    mode: eventually
    when: kubectl delete pods -l app=db
    within: 60
    weight: 2
    needs: [taint-node]
    check:
      all:
        - { object: { resource: deployments.apps, name: db }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
        - any:
            - { object: { resource: deployments.apps, name: db }, where: { spec.template.spec.nodeSelector: present } }
            - { object: { resource: deployments.apps, name: db }, where: { spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: present } }
          message: node-not-required
        - { object: { resource: pods, labels: { app: db } }, where: { spec.nodeName: node-3, status.phase: Running }, message: not-on-node }
        - command: >-
            kubectl cordon node-3; kubectl delete pods -l app=db --wait=false; sleep 5;
            kubectl get pods -l app=db -o wide | grep -q 'node-[12]' && echo elsewhere
          contains: elsewhere
          not: true
          message: node-not-required
  web-apart:
    mode: eventually
    when: >-
      kubectl scale deployment web --replicas=0; kubectl delete pods -l app=web --now; sleep 2; kubectl scale deployment web --replicas=1; sleep 3;
      kubectl cordon -l "kubernetes.io/hostname!=$(kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')";
      kubectl scale deployment web --replicas=2
    within: 20
    weight: 2
    check:
      all:
        - { count: { resource: pods, labels: { app: web } }, where: { spec.nodeName: present, metadata.deletionTimestamp: absent }, min: 1, max: 1, message: together }
        - command: >-
            kubectl patch deployment web -p '{"spec":{"minReadySeconds":30}}'; kubectl rollout restart deployment web; sleep 5;
            kubectl get pods -l app=web -o json | jq '[.items[] | select(.spec.nodeName and .metadata.deletionTimestamp == null)] | length > 1'
          contains: "false"
          message: together-in-rollout
  can-roll-out:
    mode: eventually
    when: kubectl rollout restart deployment web
    within: 120
    needs: [taint-node, web-apart]
    check:
      all:
        - { object: { resource: deployments.apps, name: web }, where: { spec.paused: absent, status.replicas: 2, status.updatedReplicas: 2, status.readyReplicas: 2 }, message: rollout-stuck }
        - { routes: { name: web }, to: { labels: { app: web } } }
