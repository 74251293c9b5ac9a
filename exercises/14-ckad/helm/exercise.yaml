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
tasks:
  newer:
    keep:
      - { object: { resource: deployments.apps, namespace: town, name: notice-page } }
    mode: level
    weight: 2
    check:
      all:
        - { command: helm list -n town --filter '^notice$', contains: page-1.1.0, message: old-chart }
        - { command: kubectl exec -n town deploy/notice-page -- curl -s localhost, contains: The well is closed on Mondays., message: words-lost }
        - { command: helm get values notice -n town, contains: "title: Notice", message: words-lost }
  market:
    mode: level
    weight: 3
    check:
      all:
        - { command: helm status market -n square, contains: "STATUS: deployed", message: no-release }
        - { object: { resource: deployments.apps, namespace: square, name: market-page }, where: { status.readyReplicas: 2 } }
        - { command: helm get manifest market -n square, contains: "nodePort: 30080", message: no-port }
        - { command: kubectl get services -n square, contains: ":30080/TCP", message: no-port }
  rumour:
    mode: level
    check:
      all:
        - { command: helm list -n town -q, contains: rumour, not: true, message: still-told }
        - { absent: { resource: deployments.apps, namespace: town, name: rumour-page }, message: still-told }
