id: cka/bell-tower
level: exam
exam: { domain: architecture, points: 6, lesson: configuration/helm }
minutes: 7
world: { nodes: 1 }
tasks:
  release:
    weight: 2
    check:
      all:
        - { command: helm status bells -n tower, contains: "STATUS: deployed", message: no-release }
        - object: { resource: deployments.apps, namespace: tower, name: bells }
          where: { status.readyReplicas: 2 }
          message: not-two
  noon:
    needs: [release]
    check: { command: helm get values bells -n tower, contains: "noon: 12", message: not-at-noon }
  drawing:
    check:
      all:
        - { command: cat storm.yaml, contains: "replicas: 5", message: no-drawing }
        - { absent: { resource: deployments.apps, name: storm }, message: hung-already }
