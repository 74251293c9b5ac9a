id: ckad/kustomize
level: exam
minutes: 8
exam: { domain: deployment, points: 7 }
world: { nodes: 1, seed: 6 }
scene:
  typed: kubectl create namespace winter; cp -r scene/stall /tmp/before
tasks:
  winter:
    mode: level
    weight: 4
    check:
      all:
        - object: { resource: deployments.apps, namespace: winter, name: stall }
          where: { status.readyReplicas: 3, "spec.template.spec.containers[0].image": "nginx:1.27" }
        - { typed: kubectl exec -n winter deploy/stall -- printenv TODAY, shows: chestnuts, says: other-fruit }
  overlay:
    mode: level
    weight: 3
    check:
      all:
        - { typed: kubectl diff -k winter && echo the same, shows: the same, says: not-from-there }
        - { typed: kubectl kustomize scene/stall, shows: "TODAY: apples", says: base-changed }
        - { typed: kubectl kustomize scene/stall, shows: "nginx:1.26", says: base-changed }
