id: storage/volumes
level: do
minutes: 15
world: { nodes: 2, seed: 35 }
scene:
  apply: [scene/hut.yaml]
  verify:
    - { command: kubectl exec deploy/hut -- cat /book/guests, contains: opens the book }
protect: true
tasks:
  guests:
    keep:
      - { object: { resource: deployments.apps, name: hut }, paths: ["spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args", "spec.template.spec.containers[0].image"], replaceable: true }
    mode: eventually
    when: kubectl exec deploy/hut -- sh -c 'echo Anna was here >> /book/guests; kill 1'
    within: 20
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/hut -- cat /book/guests, contains: Anna was here, message: data-lost }
        - command: >-
            kubectl get deployment hut -o json | jq '.spec.template.spec
            | [.containers[].volumeMounts[]? | select(.mountPath | startswith("/book")) | .name][0] as $name
            | .volumes[]? | select(.name == $name) | has("emptyDir")'
          contains: "true"
          message: host-path
  secret:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/hut -- mount, contains: tmpfs on /recipe type, message: not-in-memory }
        - { command: kubectl exec deploy/hut -- sh -c 'touch /recipe/probe && echo writable', contains: writable, message: read-only }
  height:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/hut -- cat /about/labels, contains: 'height="2400m"', message: no-labels-file }
        - { command: kubectl exec deploy/hut -- cat /about/labels, contains: pod-template-hash=, message: no-labels-file }
  avalanche:
    mode: answer
    check: { choice: "no", options: ["yes", "no"], accept: ["n", not, 否, 不会, 不在, 没有, 不, 没了] }
