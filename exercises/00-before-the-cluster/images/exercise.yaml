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
        id=$(kubectl get pods -l app=lighthouse -o json | jq -r '[.items[] | select(.metadata.deletionTimestamp == null) | .status.containerStatuses[0] | select(.ready) | .imageID][0]');
        kubectl get nodes -o json | jq --arg id "$id" '[.items[].status.images[] | select(.names[] | (. == $id and contains("learner/lighthouse"))) | .sizeBytes] | length > 0 and max < 10000000'
      contains: "true"
      message: too-big
  nobody:
    mode: level
    weight: 2
    needs: [shines]
    check:
      command: "[ $(kubectl exec deploy/lighthouse -- id -u) -gt 0 ] && echo non-root"
      contains: non-root
      message: is-root
