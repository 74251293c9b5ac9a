id: ckad/kustomize
level: exam
minutes: 8
exam: { domain: deployment, points: 7, lesson: configuration/kustomize }
world: { nodes: 1, seed: 6 }
scene:
  files: [scene/stall/kustomization.yaml, scene/stall/stall.yaml]
  command: kubectl create namespace winter
protect: true
tasks:
  winter:
    mode: level
    weight: 4
    check:
      all:
        - object: { resource: deployments.apps, namespace: winter, name: stall }
          where: { spec.replicas: 3, status.updatedReplicas: 3, status.readyReplicas: 3 }
        - { container: { resource: deployments.apps, namespace: winter, name: stall }, image: "nginx:1.27" }
        - { command: echo =$(kubectl exec -n winter deploy/stall -- printenv TODAY)=, contains: =chestnuts=, message: other-fruit }
  overlay:
    mode: level
    weight: 3
    check:
      all:
        # The digest of the base, without whitespace.
        - command: cat scene/stall/kustomization.yaml scene/stall/stall.yaml | tr -d ' \n' | sha256sum
          contains: "c923c2d8e48d7eae"
          message: base-changed
        - { command: kubectl diff -k winter && echo the same, contains: the same, message: not-from-there }
        - command: >-
            kubectl kustomize winter > built.yaml && grep -q 'namespace: winter' built.yaml && grep -q 'replicas: 3$' built.yaml &&
            grep -q nginx:1.27 built.yaml && grep -q chestnuts built.yaml && echo complete
          contains: complete
          message: incomplete-overlay
        # A change to the base must show in the output of the overlay.
        - command: "sed -i 's/PeriodSeconds: 2/PeriodSeconds: 77/' scene/stall/stall.yaml; kubectl kustomize winter"
          contains: "PeriodSeconds: 77"
          message: base-not-used
