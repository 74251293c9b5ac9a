id: control-plane/life-of-an-apply
level: explain
minutes: 20
world: { nodes: 2, controlPlanes: 1, seed: 49 }
scene:
  files: [scene/faults.yaml, scene/checkout.yaml]
protect: true
tasks:
  inject-faults:
    mode: edge
    check: { object: { resource: pods, name: fault-1 }, where: { status.phase: Succeeded }, message: not-completed }
  first:
    mode: answer
    needs: [inject-faults]
    check: { choice: kube-controller-manager, options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet], accept: [deployment controller, 控制器管理器] }
  second:
    mode: answer
    needs: [first]
    check: { choice: kube-scheduler, options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet], accept: [default-scheduler, 调度器] }
  third:
    mode: answer
    needs: [second]
    check: { choice: kubelet, options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet], accept: [kubelet.service] }
  ready:
    mode: eventually
    needs: [inject-faults]
    when: kubectl delete pods -l app=checkout
    within: 60
    weight: 3
    check:
      all:
        - { object: { resource: deployments.apps, name: checkout } }
        - object: { resource: deployments.apps, name: checkout }
          where: { spec.template.spec.nodeName: absent }
          message: node-name-set
        - object: { resource: deployments.apps, name: checkout }
          where: { 'spec.template.spec.nodeSelector["kubernetes.io/hostname"]': node-2 }
          message: wrong-node-selector
        - count: { resource: pods, labels: { app: checkout } }
          where: { spec.nodeName: node-2, metadata.deletionTimestamp: absent, "status.conditions[type=Ready].status": "True" }
          min: 2
          message: not-ready
