id: configuration/kustomize
level: do
minutes: 20
world: { nodes: 2, seed: 20 }
tasks:
  city:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl kustomize scene/city, contains: "name: city-tent", message: no-city }
        - { command: kubectl kustomize scene/city, contains: "replicas: 3", message: too-small }
        - { command: kubectl kustomize scene/city, contains: "image: nginx:1.28", message: old-canvas }
  no-copy:
    mode: level
    weight: 2
    needs: [city]
    check:
      command: >-
        sed -i 's/^      containers:/      hostname: sawdust\n      containers:/' scene/base/tent.yaml; kubectl kustomize scene/city
      contains: sawdust
      message: copied
  tour:
    mode: level
    needs: [city]
    check:
      all:
        - { object: { resource: deployments.apps, name: city-tent }, message: not-there-yet }
        - object: { resource: deployments.apps, name: city-tent }
          where: { spec.selector.matchLabels.place: city }
          message: whose-artists
        - { object: { resource: deployments.apps, name: city-tent }, where: { status.readyReplicas: 3 }, message: not-there-yet }
        - { object: { resource: deployments.apps, name: village-tent }, where: { status.readyReplicas: 1 }, message: not-there-yet }
  lions:
    mode: level
    weight: 2
    needs: [tour]
    check:
      all:
        - { command: kubectl exec deploy/city-tent -- printenv SHOW, contains: lions, message: still-clowns }
        - { command: kubectl exec deploy/village-tent -- printenv SHOW, contains: lions, not: true, message: lions-in-the-village }
        - object: { resource: deployments.apps, name: city-tent }
          where: { "spec.template.spec.containers[0].envFrom[0].configMapRef.name": city-programme-* }
          message: no-new-name
        - { command: kubectl kustomize scene/city, contains: "SHOW: lions", message: no-new-name }
        - { command: kubectl kustomize scene/village, contains: "SHOW: lions", not: true, message: lions-in-the-village }
