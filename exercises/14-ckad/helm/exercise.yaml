id: ckad/helm
level: exam
minutes: 7
exam: { domain: deployment, points: 6, lesson: configuration/helm }
world: { nodes: 1, seed: 5 }
scene:
  command: >-
    helm repo add old https://charts.kubefold.example;
    helm install notice old/page --version 1.0.0 -n town --create-namespace --set title=Notice --set text='The well is closed on Mondays.' --wait;
    helm install rumour old/page -n town --set image.tag=9.9
  verify:
    - { command: helm list -n town, contains: page-1.0.0 }
protect: true
tasks:
  newer:
    keep:
      - { object: { resource: deployments.apps, namespace: town, name: notice-page } }
      - { object: { resource: services, namespace: town, name: notice-page }, paths: [spec.selector] }
    mode: level
    weight: 2
    check:
      all:
        - { command: helm list -n town --filter '^notice$', contains: page-1.1.0, message: old-chart }
        - { command: kubectl exec -n town deploy/notice-page -- curl -s localhost, contains: The well is closed on Mondays., message: words-lost }
        - { command: "helm get values notice -n town | grep -qx 'title: Notice' && echo matches", contains: matches, message: words-lost }
  market:
    mode: level
    weight: 3
    check:
      all:
        - { command: helm status market -n square, contains: "STATUS: deployed", message: no-release }
        - { object: { resource: deployments.apps, namespace: square, name: market-page }, where: { status.readyReplicas: 2 } }
        - { command: "helm get manifest market -n square | grep -q 'replicas: 2$' && echo matches", contains: matches, message: replicas-not-in-values }
        - { command: helm get manifest market -n square, contains: "nodePort: 30080", message: no-port }
        - { object: { resource: services, namespace: square, name: market-page }, where: { spec.type: NodePort, "spec.ports[0].nodePort": 30080 } }
        - { command: "curl -fs -m 2 http://172.18.0.3:30080 > /dev/null && echo reachable", contains: reachable, message: not-reachable }
  rumour:
    mode: level
    check:
      all:
        - { command: helm list -n town -q --deployed --failed --pending, contains: rumour, not: true, message: still-told }
        - { absent: { resource: deployments.apps, namespace: town, name: rumour-page }, message: still-told }
        - { absent: { resource: services, namespace: town, name: rumour-page }, message: still-told }
        - { absent: { resource: configmaps, namespace: town, name: rumour-page }, message: still-told }
        - { object: { resource: namespaces, name: town }, where: { status.phase: Active } }
