id: workloads/daemonsets-and-static-pods
level: do
minutes: 15
world: { nodes: 3, seed: 16 }
scene:
  apply: [scene/nodes.yaml, shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/log-agent.yaml]
  command: >-
    kubectl label node node-1 disk=ssd
  verify:
    - { object: { resource: daemonsets.apps, name: log-agent }, where: { status.desiredNumberScheduled: 2, status.numberReady: 2 } }
protect: true
compareNewPods: true
tasks:
  all-nodes:
    keep:
      - { object: { resource: nodes, name: node-3 }, paths: ["spec.taints[key=node-role.kubernetes.io/control-plane].effect"], message: taint-changed }
    mode: level
    check:
      object: { resource: daemonsets.apps, name: log-agent }
      where: { status.desiredNumberScheduled: 3, status.numberReady: 3 }
      message: not-on-all-nodes
  update-image:
    mode: level
    needs: [all-nodes]
    check:
      all:
        - { container: { resource: daemonsets.apps, name: log-agent }, image: "busybox:1.37" }
        - object: { resource: daemonsets.apps, name: log-agent }
          where: { status.updatedNumberScheduled: 3, status.numberAvailable: 3 }
          message: not-updated
  some-nodes:
    mode: eventually
    when: kubectl label node node-1 disk=hdd --overwrite; kubectl label node node-2 disk=ssd --overwrite
    within: 60
    weight: 2
    check:
      all:
        - { object: { resource: daemonsets.apps, name: disk-monitor }, message: no-monitor }
        - { container: { resource: daemonsets.apps, name: disk-monitor }, image: busybox, executes: sleep 100d }
        - { object: { resource: daemonsets.apps, name: disk-monitor }, where: { status.desiredNumberScheduled: 1, status.numberReady: 1 }, message: wrong-nodes }
        - command: kubectl get pods --field-selector spec.nodeName=node-2 -o name
          contains: disk-monitor
          message: wrong-nodes
        - command: kubectl label node node-1 disk=ssd --overwrite; sleep 5; kubectl get pods --field-selector spec.nodeName=node-1 -o name
          contains: disk-monitor
          message: wrong-nodes
