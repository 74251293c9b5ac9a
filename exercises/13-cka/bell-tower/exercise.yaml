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
        - { command: helm get manifest bells -n tower, contains: "replicas: 2\n", message: not-by-values }
  noon:
    check: { command: helm get manifest bells -n tower, contains: 'value: "12"', message: not-at-noon }
  drawing:
    check:
      all:
        - { command: cat storm.yaml, contains: "replicas: 5\n", message: no-drawing }
        - { command: cat storm.yaml, contains: "name: storm\n", message: no-drawing }
        - { command: helm list -A, contains: storm, not: true, message: hung-already }
        - { absent: { resource: deployments.apps, name: storm }, message: hung-already }
