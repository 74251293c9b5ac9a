id: scheduling/quotas
level: fix
minutes: 15
world: { nodes: 2, seed: 25 }
scene:
  apply: [scene/rules.yaml, shop/db.yaml, shop/web-service.yaml, scene/web.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 1 } }
protect: { except: [{ resource: limitranges }] }
tasks:
  default-requests:
    mode: eventually
    within: 40
    weight: 2
    check:
      all:
        - object: { resource: resourcequotas, name: compute }
          where: { 'spec.hard["requests.cpu"]': "<=1", spec.scopes: absent, spec.scopeSelector: absent }
          message: quota-changed
        - object: { resource: deployments.apps, name: web }
          where: { "spec.template.spec.containers[0].resources.requests": absent, "spec.template.spec.containers[0].resources.limits": absent, spec.template.spec.resources: absent }
          message: own-resources
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 3 }, message: not-three }
  max-limit:
    mode: level
    weight: 2
    check:
      all:
        - admits:
            apiVersion: v1
            kind: Pod
            metadata: { name: over-limit }
            spec: { containers: [{ name: main, image: nginx, resources: { requests: { cpu: 300m }, limits: { cpu: 301m } } }] }
          not: true
          contains: maximum cpu usage per
          message: no-maximum
        - any:
            - admits: &at-the-limit
                apiVersion: v1
                kind: Pod
                metadata: { name: at-limit }
                spec: { containers: [{ name: main, image: nginx, resources: { requests: { cpu: 300m }, limits: { cpu: 300m } } }] }
            # The quota is checked last, so this Pod has passed the LimitRange.
            - { admits: *at-the-limit, not: true, contains: "exceeded quota: compute, requested: requests.cpu" }
          message: maximum-too-low
  can-roll-out:
    mode: eventually
    when: kubectl rollout restart deployment web
    within: 120
    needs: [default-requests]
    check:
      all:
        - { object: { resource: deployments.apps, name: web }, where: { spec.paused: absent, status.replicas: 3, status.updatedReplicas: 3, status.readyReplicas: 3 }, message: rollout-stuck }
        - { routes: { name: web }, to: { labels: { app: web } } }
