id: storage/volumes
level: do
minutes: 15
world: { nodes: 2, seed: 35 }
scene:
  apply: [scene/api.yaml]
  verify:
    - { command: kubectl exec deploy/api -- cat /data/access.log, contains: server started }
protect: true
tasks:
  survive-restart:
    keep:
      - { object: { resource: deployments.apps, name: api }, paths: ["spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: for pod in $(kubectl get pods -l app=api -o name); do kubectl exec $pod -- sh -c 'echo GET /orders >> /data/access.log; kill 1'; done
    within: 20
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/api -- cat /data/access.log, contains: GET /orders, message: data-lost }
        - command: >-
            kubectl get deployment api -o json | jq '.spec.template.spec
            | [.containers[].volumeMounts[]? | select(.mountPath | startswith("/data")) | .name][0] as $name
            | .volumes[]? | select(.name == $name) | has("emptyDir")'
          contains: "true"
          message: host-path
  in-memory:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/api -- mount, contains: tmpfs on /tokens type, message: not-in-memory }
        - { command: kubectl exec deploy/api -- sh -c 'touch /tokens/probe && echo writable', contains: writable, message: read-only }
  pod-labels:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/api -- cat /podinfo/labels, contains: 'tier="backend"', message: no-labels-file }
        - { command: kubectl exec deploy/api -- cat /podinfo/labels, contains: pod-template-hash=, message: no-labels-file }
  pod-replaced:
    mode: answer
    check: { choice: "no", options: ["yes", "no"], accept: ["n", not, 否, 不会, 不在, 没有, 不, 没了] }
