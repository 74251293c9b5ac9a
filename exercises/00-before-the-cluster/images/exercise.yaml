id: before-the-cluster/images
level: do
minutes: 15
world: { nodes: 2, seed: 2 }
scene:
  apply: [scene/lighthouse.yaml]
  files: [scene/lighthouse/make.sh, scene/lighthouse/page.txt]
  verify:
    - { count: { resource: pods, labels: { app: lighthouse } }, where: { status.phase: Pending }, min: 1 }
protect: true
tasks:
  shines:
    mode: level
    weight: 2
    keep:
      - { object: { resource: services, name: lighthouse }, paths: [spec.selector, spec.ports], replaceable: true }
    check:
      all:
        - { command: "curl -s http://172.18.0.3:30100/", contains: "<p>The light is on.</p>" }
        - { container: { resource: deployments.apps, name: lighthouse }, image: learner/lighthouse }
        - { command: "podman pull docker.io/learner/lighthouse:1.0 && echo tag=found", contains: tag=found, message: not-pushed }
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
      any:
        - { command: "[ $(kubectl exec deploy/lighthouse -- id -u) -gt 0 ] && echo non-root", contains: non-root }
        # An image that is built from scratch has no `id`.
        - command: >-
            image=$(kubectl get deployment lighthouse -o jsonpath='{.spec.template.spec.containers[0].image}');
            user=$(kubectl get deployment lighthouse -o json | jq '.spec.template.spec | .containers[0].securityContext.runAsUser // .securityContext.runAsUser // empty');
            kubectl exec deploy/lighthouse -- id 2>&1 | grep -q 'not found' &&
            echo "${user:-$(podman image inspect $image | jq -r '.[0].Config.User')}" | grep -q '^[1-9]' && echo non-root
          contains: non-root
      message: is-root
