id: security/service-accounts
level: fix
minutes: 15
world: { nodes: 2, seed: 40 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/workloads.yaml]
  verify:
    - { can: delete pods, as: "system:serviceaccount:default:default" }
    - { command: kubectl logs deploy/pod-monitor --tail=1, contains: 4 Pods found }
protect: true
tasks:
  dedicated-account:
    keep:
      - { object: { resource: deployments.apps, name: pod-monitor }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"], replaceable: true }
    mode: eventually
    within: 15
    weight: 3
    check:
      all:
        - object: { resource: deployments.apps, name: pod-monitor }
          where: { spec.template.spec.serviceAccountName: pod-monitor }
          message: wrong-account
        - object: { resource: deployments.apps, name: pod-monitor }
          where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }
          message: not-rolled-out
        - { command: kubectl logs deploy/pod-monitor --tail=1, contains: Pods found, message: cannot-list }
        - permissions: { serviceAccount: default/pod-monitor }
          atLeast: [{ verbs: [list], resources: [pods] }]
          atMost: [{ clusterRole: view }]
  revoke-default:
    keep:
      - { object: { resource: clusterroles.rbac.authorization.k8s.io, name: edit }, paths: [rules] }
    mode: level
    weight: 2
    check: { permissions: { serviceAccount: default/default }, exactly: [] }
  no-token:
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"], replaceable: true }
    mode: eventually
    within: 15
    check:
      all:
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: ">=1" }, message: token-mounted }
        - absent: { resource: pods, labels: { app: web } }
          where: { "spec.volumes[*].projected.sources[*].serviceAccountToken": present, metadata.deletionTimestamp: absent }
          message: token-mounted
  short-lived-token:
    mode: level
    check:
      all:
        - any:
            - { command: "kubectl auth whoami --token=$(cat token.txt) -o json | jq -c '.status.userInfo | {username}'", contains: '"system:serviceaccount:default:pod-monitor"' }
            # The token may run out while the learner works on other tasks.
            - command: cut -d. -f2 token.txt | tr _- /+ | jq -Rc "@base64d | fromjson | select(.exp <= $(date +%s)) | {sub}"
              contains: '"system:serviceaccount:default:pod-monitor"'
          message: invalid-token
        - command: cut -d. -f2 token.txt | tr _- /+ | jq -Rr '@base64d | fromjson | "exp - iat = \(.exp - .iat)s"'
          contains: = 600s
          message: wrong-lifetime
