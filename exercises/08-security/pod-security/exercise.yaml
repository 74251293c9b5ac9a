id: security/pod-security
level: fix
minutes: 25
world: { nodes: 2, seed: 41 }
scene:
  apply: [shop/db.yaml, scene/web.yaml, shop/web-service.yaml, scene/workloads.yaml]
  verify:
    - { object: { resource: deployments.apps, name: photos }, where: { status.readyReplicas: 1 } }
    - { object: { resource: deployments.apps, name: audit-logger }, where: { status.readyReplicas: 1 } }
    - { object: { resource: deployments.apps, name: db }, where: { status.readyReplicas: 1 } }
protect: true
tasks:
  unprivileged:
    keep:
      - { object: { resource: deployments.apps, name: db }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=latest --overwrite; kubectl rollout restart deployment db
    within: 30
    weight: 2
    check:
      object: { resource: deployments.apps, name: db }
      where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }
      message: not-ready
  read-only-root:
    keep:
      - { object: { resource: deployments.apps, name: audit-logger }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=latest --overwrite; kubectl rollout restart deployment audit-logger
    within: 30
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: audit-logger }
          where: { "spec.template.spec.containers[*].command": "*/log/today*", "spec.template.spec.containers[*].securityContext.readOnlyRootFilesystem": true }
          message: writable-root
        - object: { resource: deployments.apps, name: audit-logger }
          where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }
          message: not-ready
        - { command: "kubectl exec deploy/audit-logger -- sh -c 'touch /log/graded && echo is-writable'", contains: is-writable, message: not-writable }
  non-root-nginx:
    keep:
      - { object: { resource: deployments.apps, name: photos }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true }
    mode: eventually
    when: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=latest --overwrite; kubectl rollout restart deployment photos
    within: 30
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: photos }
          where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }
          message: not-ready
        - { command: 'echo "uid=$(kubectl exec deploy/photos -- id -u)."', contains: uid=101., message: wrong-user }
  enforce:
    check:
      all:
        - object: { resource: namespaces, name: default }
          where: { 'metadata.labels["pod-security.kubernetes.io/enforce"]': restricted }
          message: not-enforced
        - command: >-
            kubectl label namespace default pod-security.kubernetes.io/enforce-version=latest --overwrite;
            kubectl get deployments -o json |
            jq '.items[] | {apiVersion: "v1", kind: "Pod", metadata: {name: .metadata.name}, spec: .spec.template.spec}' |
            kubectl create --dry-run=server -f -
          contains: violates PodSecurity
          not: true
          message: locked-out
