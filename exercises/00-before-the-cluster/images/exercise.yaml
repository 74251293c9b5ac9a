id: before-the-cluster/images
level: do
minutes: 15
world: { nodes: 2, seed: 2 }
scene:
  apply: [scene/lighthouse.yaml]
  verify:
    - { count: { resource: pods, labels: { app: lighthouse } }, where: { status.phase: Pending }, min: 1 }
tasks:
  shines:
    mode: level
    weight: 2
    check: { command: "curl -s http://172.18.0.3:30100/", contains: The light is on }
  small:
    mode: level
    weight: 2
    needs: [shines]
    check:
      command: >-
        kubectl get nodes -o json | jq '[.items[].status.images[] | select(.names[] | contains("learner/lighthouse")) | .sizeBytes] | max | . < 10000000'
      contains: "true"
      message: too-big
  nobody:
    mode: level
    weight: 2
    needs: [shines]
    check:
      command: "[ $(kubectl exec deploy/lighthouse -- id -u) -gt 0 ] && echo harmless"
      contains: harmless
      message: is-root
