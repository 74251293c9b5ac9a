id: cks/glass-cage
level: exam
minutes: 7
exam: { domain: microservices, points: 7, lesson: security/supply-chain }
world: { nodes: 2, seed: 9 }
scene:
  apply: [scene/terrarium.yaml]
  onNodes:
    node-2: |
      printf "\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runsc]\n  runtime_type = 'io.containerd.runsc.v1'\n" >> /etc/containerd/config.toml
      systemctl restart containerd
protect: true
tasks:
  snake:
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { object: { resource: runtimeclasses.node.k8s.io, name: glass }, where: { handler: runsc } }
        - { object: { resource: deployments.apps, name: snake }, where: { spec.template.spec.runtimeClassName: glass } }
        - any:
            - { command: kubectl exec deploy/snake -- dmesg, contains: gVisor }
            # Until the next task is done, the Pod may be scheduled to the wrong node.
            - { object: { resource: runtimeclasses.node.k8s.io, name: glass }, where: { scheduling.nodeSelector: absent } }
          message: no-glass
  more:
    mode: eventually
    within: 30
    weight: 2
    when: >-
      kubectl uncordon node-1; kubectl patch deployment snake -p
      '{"spec":{"replicas":4,"template":{"spec":{"runtimeClassName":"glass","nodeName":null,"nodeSelector":null,"affinity":null}}}}'
    check:
      all:
        - { object: { resource: runtimeclasses.node.k8s.io, name: glass } }
        - object: { resource: runtimeclasses.node.k8s.io, name: glass }
          where: { scheduling.nodeSelector: present }
          message: no-scheduling
        - object: { resource: deployments.apps, name: snake }
          where: { status.readyReplicas: 4, status.updatedReplicas: 4 }
          message: some-wait
        - { absent: { resource: pods, labels: { app: snake } }, where: { spec.nodeName: node-1, metadata.deletionTimestamp: absent }, message: some-wait }
