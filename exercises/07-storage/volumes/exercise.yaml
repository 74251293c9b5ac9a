id: storage/volumes
level: do
minutes: 15
world: { nodes: 2, seed: 35 }
scene:
  apply: [scene/hut.yaml]
  verify:
    - { command: kubectl exec deploy/hut -- cat /book/guests, contains: opens the book }
tasks:
  guests:
    keep:
      - { object: { resource: deployments.apps, name: hut }, paths: ["spec.template.spec.containers[0].command"], replaceable: true }
    mode: eventually
    when: kubectl exec deploy/hut -- sh -c 'echo Anna was here >> /book/guests; kill 1'
    within: 20
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/hut -- cat /book/guests, contains: Anna was here, message: data-lost }
        - object: { resource: deployments.apps, name: hut }
          where: { "spec.template.spec.volumes[0].hostPath": absent, "spec.template.spec.volumes[1].hostPath": absent, "spec.template.spec.volumes[2].hostPath": absent }
          message: host-path
  secret:
    mode: level
    weight: 2
    check: { command: kubectl exec deploy/hut -- mount, contains: tmpfs on /recipe, message: not-in-memory }
  height:
    mode: level
    weight: 2
    check: { command: kubectl exec deploy/hut -- cat /about/labels, contains: 'height="2400m"', message: no-labels-file }
  avalanche:
    mode: answer
    check: { oneOf: ["no", "n", not, 否, 不会, 不在, 没有, 不, 没了], message: wrong-lifetime }
