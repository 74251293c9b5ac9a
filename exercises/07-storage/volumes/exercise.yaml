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
    mode: eventually
    when: kubectl exec deploy/hut -- sh -c 'echo Anna was here >> /book/guests; kill 1'
    within: 20
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/hut -- cat /book/guests, contains: Anna was here, message: empty-book }
        - object: { resource: deployments.apps, name: hut }
          where: { "spec.template.spec.volumes[0].hostPath": absent, "spec.template.spec.volumes[1].hostPath": absent, "spec.template.spec.volumes[2].hostPath": absent }
          message: on-the-mountain
  secret:
    mode: level
    weight: 2
    check: { command: kubectl exec deploy/hut -- mount, contains: tmpfs on /recipe, message: on-the-disk }
  height:
    mode: level
    weight: 2
    check: { command: kubectl exec deploy/hut -- cat /about/labels, contains: 'height="2400m"', message: how-high }
  avalanche:
    mode: answer
    check: { oneOf: ["no", not, 不在, 没有, 不, 没了], message: lost-with-the-hut }
