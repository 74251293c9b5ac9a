id: cka/bell-tower
level: exam
exam: { domain: architecture, points: 6 }
minutes: 7
world: { nodes: 1 }
tasks:
  release:
    weight: 2
    check:
      all:
        - { typed: helm status bells -n tower, shows: "STATUS: deployed", says: no-release }
        - object: { resource: deployments.apps, namespace: tower, name: bells }
          where: { status.readyReplicas: 2 }
          says: not-two
  noon:
    needs: [release]
    check: { typed: helm get values bells -n tower, shows: "noon: 12", says: not-at-noon }
  drawing:
    check:
      all:
        - { typed: cat storm.yaml, shows: "replicas: 5", says: no-drawing }
        - { absent: { resource: deployments.apps, name: storm }, says: hung-already }
