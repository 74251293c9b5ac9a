id: configuration/kustomize
level: do
minutes: 20
world: { nodes: 2, seed: 20 }
protect: true
tasks:
  city:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl kustomize scene/city, contains: "name: city-tent\n", message: no-city }
        - { command: kubectl kustomize scene/city, contains: "replicas: 3\n", message: too-small }
        - { command: kubectl kustomize scene/city, contains: "image: nginx:1.28\n", message: old-canvas }
        - { command: kubectl kustomize scene/base, contains: "replicas: 1\n", message: base-changed }
        - { command: kubectl kustomize scene/base, contains: "image: nginx:1.27\n", message: base-changed }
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
        - { container: { resource: deployments.apps, name: city-tent }, image: "nginx:1.28" }
        - { command: kubectl kustomize scene/city, contains: "place: city\n", message: label-not-in-overlay }
  lions:
    mode: level
    weight: 2
    needs: [tour]
    check:
      all:
        - { command: kubectl exec deploy/city-tent -- printenv SHOW, contains: lions, message: still-clowns }
        - { command: kubectl exec deploy/village-tent -- printenv SHOW, contains: clowns, message: lions-in-the-village }
        - object: { resource: deployments.apps, name: city-tent }
          where: { "spec.template.spec.containers[0].envFrom[0].configMapRef.name": city-programme* }
          message: no-new-name
        - { command: kubectl kustomize scene/city, contains: "SHOW: lions\n", message: no-new-name }
        - { command: kubectl kustomize scene/village, contains: "SHOW: clowns\n", message: lions-in-the-village }
