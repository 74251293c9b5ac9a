id: beyond/always-never-eventually
level: explain
minutes: 30
world: { nodes: 2, seed: 62 }
scene:
  files: [scene/controllers/mark-first.yaml, scene/controllers/pay-first.yaml]
  verify:
    - { command: ls scene/controllers, contains: "mark-first.yaml\npay-first.yaml" }
protect: true
tasks:
  paid-once:
    mode: level
    weight: 2
    check:
      all:
        - { finds: check.yaml, in: scene/controllers/pay-first.yaml, runs: 12, original: manifests }
        - &spares-a-correct-one
          finds: check.yaml
          in: scene/controllers/pay-first.yaml
          original: manifests
          replacing: { $RANDOM: $order }
          not: true
          runs: 4
          message: always-fails
  always-paid:
    mode: level
    weight: 2
    check:
      all:
        - { finds: check.yaml, in: scene/controllers/mark-first.yaml, runs: 12, original: manifests }
        - *spares-a-correct-one
  fix-controller:
    mode: level
    weight: 3
    needs: [paid-once, always-paid]
    check:
      all:
        - { finds: check.yaml, in: controller.yaml, not: true, runs: 12 }
        # The user's Check may create only one order, which a payment with a fixed name would satisfy.
        - command: >-
            kubectl delete deployments,pods --all --force; sleep 3;
            before=$(kubectl get configmaps -o name | grep -c /payment-);
            kubectl apply -f controller.yaml;
            for order in graded-a graded-b; do kubectl create configmap $order; kubectl label configmap $order order=open; done;
            sleep 20;
            [ $(kubectl get configmaps -o name | grep -c /payment-) -ge $((before + 2)) ] && echo both-paid
          contains: both-paid
          message: unpaid
