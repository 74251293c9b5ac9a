id: security/rbac
level: fix
minutes: 20
world: { nodes: 1, seed: 39 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/setup.yaml]
  verify:
    - { can: get secrets, as: "sam" }
    - { can: list pods, as: mia, not: true }
# The learner is told to try scaling.
protect:
  except: [{ resource: deployments.apps, name: web }]
tasks:
  who-reads:
    mode: answer
    check: { oneOf: [sam], message: wrong-user }
  reduce-access:
    keep:
      - { object: { resource: clusterroles.rbac.authorization.k8s.io, name: cluster-admin }, paths: [rules] }
    mode: level
    weight: 2
    check:
      permissions: { user: sam }
      exactly: [{ verbs: [get], resources: [configmaps] }]
  pod-reader:
    mode: level
    weight: 2
    check:
      permissions: { user: mia }
      atLeast:
        - { verbs: [get, list, watch], resources: [pods] }
        - { verbs: [get], resources: [pods/log] }
      atMost: [{ clusterRole: view }]
  scale-only:
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: [spec.template.spec], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: web } }
        - permissions: { user: otto }
          atLeast:
            - { verbs: [get], resources: [deployments.apps] }
            - { verbs: [patch], resources: [deployments.apps/scale] }
          atMost:
            - { clusterRole: view }
            - { verbs: ["*"], resources: [deployments.apps/scale] }
