id: ckad/kustomize
level: exam
minutes: 8
exam: { domain: deployment, points: 7, lesson: configuration/kustomize }
world: { nodes: 1, seed: 6 }
scene:
  command: kubectl create namespace winter; cp -r scene/stall /tmp/before
tasks:
  winter:
    mode: level
    weight: 4
    check:
      all:
        - object: { resource: deployments.apps, namespace: winter, name: stall }
          where: { status.readyReplicas: 3, "spec.template.spec.containers[0].image": "nginx:1.27" }
        - { command: echo =$(kubectl exec -n winter deploy/stall -- printenv TODAY)=, contains: =chestnuts=, message: other-fruit }
  overlay:
    mode: level
    weight: 3
    check:
      all:
        - { command: kubectl diff -k winter && echo the same, contains: the same, message: not-from-there }
        - { command: kubectl kustomize scene/stall, contains: "TODAY: apples", message: base-changed }
        - { command: kubectl kustomize scene/stall, contains: "nginx:1.26", message: base-changed }
        - { command: "kubectl kustomize scene/stall | grep -E 'replicas|namespace'", contains: ":", not: true, message: base-changed }
        - command: >-
            kubectl kustomize winter > built.yaml && grep -q 'namespace: winter' built.yaml && grep -q 'replicas: 3' built.yaml &&
            grep -q nginx:1.27 built.yaml && grep -q chestnuts built.yaml && echo complete
          contains: complete
          message: incomplete-overlay
        # A change to the base must show in the output of the overlay.
        - command: "sed -i 's/PeriodSeconds: 2/PeriodSeconds: 77/' scene/stall/stall.yaml; kubectl kustomize winter"
          contains: "PeriodSeconds: 77"
          message: base-not-used
