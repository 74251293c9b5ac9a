id: control-plane/life-of-an-apply
level: explain
minutes: 20
world: { nodes: 2, controlPlanes: 1, seed: 49 }
tasks:
  cleaners:
    mode: edge
    check: { object: { resource: pods, name: cleaner-1 }, where: { status.phase: Succeeded }, message: not-completed }
  first:
    mode: answer
    needs: [cleaners]
    check: { oneOf: [kube-controller-manager, controller-manager, controller manager, the controller manager, kube controller manager, kube-controller-manager-control-plane, deployment controller, the deployment controller, deployment-controller, 控制器管理器], message: not-its-turn }
  second:
    mode: answer
    needs: [first]
    check: { oneOf: [kube-scheduler, scheduler, the scheduler, kube scheduler, default-scheduler, kube-scheduler-control-plane, 调度器], message: not-its-turn }
  third:
    mode: answer
    needs: [second]
    check: { oneOf: [kubelet, the kubelet, kubelet node-2, kubelet.service, kubelet on node-2, the kubelet on node-2, the kubelet of node-2, node-2 的 kubelet], message: not-its-turn }
  curtain:
    mode: eventually
    within: 60
    weight: 3
    check:
      all:
        - { object: { resource: deployments.apps, name: play } }
        - object: { resource: deployments.apps, name: play }
          where: { spec.template.spec.nodeName: absent }
          message: by-hand
        - object: { resource: deployments.apps, name: play }
          where: { 'spec.template.spec.nodeSelector["kubernetes.io/hostname"]': node-2 }
          message: other-stage
        - { object: { resource: deployments.apps, name: play }, where: { status.readyReplicas: 2 }, message: still-down }
