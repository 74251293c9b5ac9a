id: control-plane/high-availability
level: do
minutes: 25
world: { controlPlanes: 3, nodes: 1, seed: 50 }
scene:
  command: poweroff control-plane-3; sleep 60; sh scene/etcd.sh 1 member remove 26e8d9c7b9b778d
  verify:
    - { object: { resource: nodes, name: control-plane-3 }, where: { "status.conditions[type=Ready].status": Unknown } }
tasks:
  pair:
    mode: answer
    check: { oneOf: ["0", none, zero, 零, 零个, 0 个], message: try-it }
  first:
    mode: eventually
    weight: 2
    within: 40
    when: poweroff control-plane-1
    check: { command: kubectl create configmap night, contains: created, message: dark-without-1 }
  second:
    mode: eventually
    weight: 2
    within: 40
    when: poweroff control-plane-2
    check: { command: kubectl create configmap night, contains: created, message: dark-without-2 }
  work:
    mode: eventually
    needs: [first, second]
    within: 60
    when: poweroff control-plane-1; sleep 30; kubectl create deployment beacon --image=nginx:1.27
    check: { object: { resource: deployments.apps, name: beacon }, where: { status.replicas: 1 }, message: no-controller-manager }
