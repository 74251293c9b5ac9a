id: cka/lost-property
level: exam
exam: { domain: troubleshooting, points: 7, lesson: troubleshooting/broken-paths }
minutes: 8
world: { nodes: 1 }
scene:
  apply: [scene/namespaces.yaml, scene/station.yaml]
  command: kubectl scale deployment coredns -n kube-system --replicas=0; sleep 5
protect: true
tasks:
  shelf:
    keep:
      - { object: { resource: deployments.apps, namespace: station, name: shelf }, paths: [spec.template.metadata.labels.app], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, namespace: station, name: shelf }, paths: ["spec.template.spec.containers[0].image"], replaceable: true }
      - { object: { resource: pods, namespace: station, labels: { app: shelf } }, paths: [metadata.labels.app], replaceable: true, message: relabelled }
    weight: 2
    check:
      all:
        - { routes: { name: shelf, namespace: station }, to: { labels: { app: shelf } }, port: 80, targetPort: 80 }
        - object: { resource: deployments.apps, namespace: station, name: shelf }
          where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent }
          message: not-ready
        - object: { resource: deployments.apps, namespace: station, name: shelf }
          where: { "spec.template.spec.containers[0].readinessProbe": present }
          message: no-probe
  names:
    weight: 2
    check:
      object: { resource: deployments.apps, namespace: kube-system, name: coredns }
      where: { status.readyReplicas: ">=1" }
      message: nobody-knows-names
  desk:
    keep:
      - { object: { resource: pods, namespace: station, name: desk } }
    weight: 2
    check: { command: kubectl exec -n station desk -- wget -qO- -T 2 http://shelf, contains: Welcome, message: no-umbrella }
