id: cks/kite-stall
level: exam
minutes: 7
exam: { domain: supply-chain, points: 7, lesson: security/supply-chain }
world: { nodes: 1, seed: 12 }
tasks:
  clean:
    mode: level
    weight: 3
    check:
      all:
        - { command: kubefold check scene/kite.yaml, contains: all ready, message: broken }
        - { command: kubefold check scene/kite.yaml, contains: "warning:", not: true, message: findings }
        - command: kubectl create --dry-run=client -f scene/kite.yaml -o yaml | grep -E 'hostNetwork. true|privileged. true|hostPath.$' | wc -l | sed 's/.*/found=&./'
          contains: found=0.
          message: file-unsafe
        - command: kubectl create --dry-run=client -f scene/kite.yaml -o yaml
          contains: "nginx:1.27"
          message: file-unsafe
  stall:
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: kite }, where: { status.readyReplicas: 2 } }
        - command: kubectl get deployment kite -o yaml | grep -E 'hostNetwork. true|privileged. true|hostPath.$' | wc -l | sed 's/.*/found=&./'
          contains: found=0.
          message: not-applied
        - command: kubectl get deployment kite -o jsonpath='{.spec.template.spec.containers[*].image}'
          contains: "nginx:1.27"
          message: not-applied
