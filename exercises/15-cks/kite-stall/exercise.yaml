id: cks/kite-stall
level: exam
minutes: 7
exam: { domain: supply-chain, points: 7, lesson: security/supply-chain }
world: { nodes: 1, seed: 12 }
scene:
  files: [scene/kite.yaml]
protect: true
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
        - command: >-
            kubectl create --dry-run=client -f scene/kite.yaml -o json | jq -c '(.items // [.])[] |
            [.kind, .metadata.name, (.spec.template.spec.containers[]?.image | ltrimstr("docker.io/") | ltrimstr("library/"))]'
          contains: '["Deployment","kite","nginx:1.27"]'
          message: file-unsafe
        - { command: "kubectl create --dry-run=client -f scene/kite.yaml -o yaml", contains: ignore.kubefold/, not: true, message: suppressed }
  stall:
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: kite }, where: { spec.replicas: 2, status.updatedReplicas: 2, status.readyReplicas: 2 } }
        - command: kubectl get deployment kite -o yaml | grep -E 'hostNetwork. true|privileged. true|hostPath.$' | wc -l | sed 's/.*/found=&./'
          contains: found=0.
          message: not-applied
        - { container: { resource: deployments.apps, name: kite }, image: "nginx:1.27", message: not-applied }
