id: security/pod-security
level: fix
minutes: 25
world: { nodes: 2, seed: 41 }
scene:
  apply: [scene/submarine.yaml]
  verify:
    - { object: { resource: deployments.apps, name: kitchen }, where: { status.readyReplicas: 1 } }
    - { object: { resource: deployments.apps, name: logbook }, where: { status.readyReplicas: 1 } }
    - { object: { resource: deployments.apps, name: periscope }, where: { status.readyReplicas: 1 } }
protect: true
tasks:
  periscope:
    keep:
      - { object: { resource: deployments.apps, name: periscope }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite; kubectl rollout restart deployment periscope
    within: 30
    weight: 2
    check:
      object: { resource: deployments.apps, name: periscope }
      where: { status.updatedReplicas: 1, status.readyReplicas: 1, status.replicas: 1 }
      message: not-ready
  logbook:
    keep:
      - { object: { resource: deployments.apps, name: logbook }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite; kubectl rollout restart deployment logbook
    within: 30
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: logbook }
          where: { "spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem": true }
          message: writable-root
        - object: { resource: deployments.apps, name: logbook }
          where: { status.updatedReplicas: 1, status.readyReplicas: 1, status.replicas: 1 }
          message: not-ready
        - { command: "kubectl exec deploy/logbook -- sh -c 'touch /log/graded && echo is-writable'", contains: is-writable, message: not-writable }
  kitchen:
    keep:
      - { object: { resource: deployments.apps, name: kitchen }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite; kubectl rollout restart deployment kitchen
    within: 30
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: kitchen }
          where: { status.updatedReplicas: 1, status.readyReplicas: 1, status.replicas: 1 }
          message: not-ready
        - { command: 'echo "uid=$(kubectl exec deploy/kitchen -- id -u)."', contains: uid=101., message: wrong-user }
  hatch:
    mode: level
    check:
      object: { resource: namespaces, name: default }
      where: { 'metadata.labels["pod-security.kubernetes.io/enforce"]': restricted }
      message: not-enforced
