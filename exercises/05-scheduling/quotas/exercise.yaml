id: scheduling/quotas
level: fix
minutes: 15
world: { nodes: 2, seed: 25 }
scene:
  apply: [scene/rules.yaml, scene/cheese.yaml]
  verify:
    - { object: { resource: deployments.apps, name: cheese }, where: { status.readyReplicas: 2 } }
protect: { except: [{ resource: limitranges }] }
tasks:
  cheese:
    mode: eventually
    within: 40
    weight: 2
    check:
      all:
        - object: { resource: resourcequotas, name: square }
          where: { 'spec.hard["requests.cpu"]': "1", spec.scopes: absent, spec.scopeSelector: absent }
          message: square-grew
        - object: { resource: deployments.apps, name: cheese }
          where: { "spec.template.spec.containers[0].resources.requests": absent, "spec.template.spec.containers[0].resources.limits": absent }
          message: one-stall-only
        - { object: { resource: deployments.apps, name: cheese }, where: { status.readyReplicas: 5 }, message: not-all-open }
  giants:
    mode: level
    weight: 2
    check:
      all:
        - admits:
            apiVersion: v1
            kind: Pod
            metadata: { name: carousel }
            spec: { containers: [{ name: main, image: nginx, resources: { requests: { cpu: 300m }, limits: { cpu: 301m } } }] }
          not: true
          contains: maximum cpu usage per Container
          message: carousel
        - any:
            - admits: &at-the-limit
                apiVersion: v1
                kind: Pod
                metadata: { name: olives }
                spec: { containers: [{ name: main, image: nginx, resources: { requests: { cpu: 50m }, limits: { cpu: 300m } } }] }
            # The quota is checked last, so this Pod has passed the LimitRange.
            - { admits: *at-the-limit, not: true, contains: "exceeded quota: square, requested: requests.cpu" }
          message: olives
  toll:
    mode: level
    check:
      all:
        - admits:
            apiVersion: v1
            kind: Service
            metadata: { name: toll }
            spec: { type: LoadBalancer, ports: [{ port: 80 }] }
          not: true
          contains: exceeded quota
          message: costs-money
        - admits: { apiVersion: v1, kind: Service, metadata: { name: free }, spec: { ports: [{ port: 80 }] } }
          message: free-one-refused
        - admits: { apiVersion: v1, kind: Service, metadata: { name: free }, spec: { type: NodePort, ports: [{ port: 80 }] } }
          message: free-one-refused
