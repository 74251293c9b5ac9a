id: cka/bell-tower
level: exam
exam: { domain: architecture, points: 6, lesson: configuration/helm }
minutes: 7
world: { nodes: 1 }
scene:
  files: [scene/bells/Chart.yaml, scene/bells/values.yaml, scene/bells/templates/tower.yaml]
protect: true
tasks:
  release:
    weight: 2
    check:
      all:
        - { command: helm status bells -n tower, contains: "STATUS: deployed", message: no-release }
        - object: { resource: deployments.apps, namespace: tower, name: bells }
          where: { status.readyReplicas: 2 }
          message: not-two
        - { command: helm get manifest bells -n tower, contains: "replicas: 2\n", message: not-by-values }
  noon:
    check: { command: helm get manifest bells -n tower, contains: 'value: "12"', message: not-at-noon }
  drawing:
    check:
      all:
        - command: kubectl create --dry-run=client -f storm.yaml -o jsonpath='<{.kind}/{.metadata.name}={.spec.replicas}>'
          contains: <Deployment/storm=5>
          message: no-drawing
        - { command: cat storm.yaml, contains: RINGS_AT, message: no-drawing }
        - { command: helm list -A, contains: storm, not: true, message: hung-already }
        - { command: kubectl get deployments -A, contains: storm, not: true, message: hung-already }
