id: control-plane/life-of-an-apply
level: explain
minutes: 20
world: { nodes: 2, controlPlanes: 1, seed: 49 }
scene:
  files: [scene/cleaners.yaml, scene/play.yaml]
protect: true
tasks:
  cleaners:
    mode: edge
    check: { object: { resource: pods, name: cleaner-1 }, where: { status.phase: Succeeded }, message: not-completed }
  first:
    mode: answer
    needs: [cleaners]
    check: { choice: kube-controller-manager, options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet], accept: [deployment controller, 控制器管理器] }
  second:
    mode: answer
    needs: [first]
    check: { choice: kube-scheduler, options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet], accept: [default-scheduler, 调度器] }
  third:
    mode: answer
    needs: [second]
    check: { choice: kubelet, options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet], accept: [kubelet.service] }
  curtain:
    mode: eventually
    needs: [cleaners]
    when: kubectl delete pods -l app=play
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
        - count: { resource: pods, labels: { app: play } }
          where: { spec.nodeName: node-2, metadata.deletionTimestamp: absent, "status.conditions[type=Ready].status": "True" }
          min: 2
          message: still-down
