id: cka/lost-property
level: exam
exam: { domain: troubleshooting, points: 7, lesson: troubleshooting/broken-paths }
minutes: 8
world: { nodes: 1 }
scene:
  apply: [scene/namespaces.yaml, scene/station.yaml]
  command: kubectl scale deployment coredns -n kube-system --replicas=0; sleep 5
tasks:
  shelf:
    weight: 2
    check:
      object: { resource: endpointslices.discovery.k8s.io, namespace: station, labels: { kubernetes.io/service-name: shelf } }
      where: { "endpoints[0].conditions.ready": true, "ports[0].port": 80 }
      message: empty-shelf
  names:
    weight: 2
    check:
      object: { resource: deployments.apps, namespace: kube-system, name: coredns }
      where: { status.readyReplicas: ">=1" }
      message: nobody-knows-names
  desk:
    needs: [shelf, names]
    weight: 2
    check: { command: kubectl exec -n station desk -- wget -qO- -T 2 http://shelf, contains: Welcome, message: no-umbrella }
