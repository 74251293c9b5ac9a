id: ckad/helm
level: exam
minutes: 7
exam: { domain: deployment, points: 6 }
world: { nodes: 1, seed: 5 }
scene:
  typed: >-
    helm repo add old https://charts.kubefold.example;
    helm install notice old/page --version 1.0.0 -n town --create-namespace --set title=Notice --set text='The well is closed on Mondays.' --wait;
    helm install rumour old/page -n town --set image.tag=9.9
  holds:
    - { typed: helm list -n town, shows: page-1.0.0 }
tasks:
  newer:
    mode: level
    weight: 2
    check:
      all:
        - { typed: helm list -n town --filter notice, shows: page-1.1.0, says: old-chart }
        - { typed: kubectl exec -n town deploy/notice-page -- curl -s localhost, shows: The well is closed on Mondays., says: words-lost }
  market:
    mode: level
    weight: 3
    check:
      all:
        - { typed: helm status market -n square, shows: "STATUS: deployed", says: no-release }
        - { object: { resource: deployments.apps, namespace: square, name: market-page }, where: { status.readyReplicas: 2 } }
        - { typed: "kubectl get services -n square", shows: "80:30080/TCP", says: no-port }
  rumour:
    mode: level
    check: { typed: helm list -n town -q, shows: rumour, not: true, says: still-told }
