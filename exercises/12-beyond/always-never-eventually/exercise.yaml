id: beyond/always-never-eventually
level: explain
minutes: 30
world: { nodes: 2, seed: 62 }
scene:
  files: [scene/banks/eager.yaml, scene/banks/tidy.yaml, scene/post.yaml]
  verify:
    - { command: ls scene/banks, contains: "eager.yaml\ntidy.yaml" }
protect: true
tasks:
  twice:
    mode: level
    weight: 2
    check: { finds: law.yaml, in: scene/banks/eager.yaml, runs: 12 }
  lost:
    mode: level
    weight: 2
    check: { finds: law.yaml, in: scene/banks/tidy.yaml, runs: 12 }
  bank:
    mode: level
    weight: 3
    needs: [twice, lost]
    check:
      all:
        - { finds: law.yaml, in: bank.yaml, not: true, runs: 12 }
        # The user's Check may create only one order, which a payment with a fixed name would satisfy.
        - command: >-
            before=$(kubectl get configmaps -o name | grep -c /payment-);
            kubectl apply -f bank.yaml;
            for order in graded-a graded-b; do kubectl create configmap $order; kubectl label configmap $order order=open; done;
            sleep 20;
            [ $(kubectl get configmaps -o name | grep -c /payment-) -ge $((before + 2)) ] && echo both-paid
          contains: both-paid
          message: unpaid
