# Checks the status that the operator reports for a Kiosk.
apiVersion: kubefold/v1
kind: Check
metadata: { name: tells }
spec:
  duration: 25s
  runs: 1
  steps:
  - after: 1s
    run: >-
      echo '{"apiVersion": "town.example.com/v1", "kind": "Kiosk", "metadata": {"name": "pier"}, "spec": {"clerks": 2}}' |
      kubectl create -f -
  - { after: 12s, run: "kubectl patch kiosk pier --type=merge -p '{\"spec\": {\"clerks\": 3}}'" }
  expect:
  - eventually: objects('kiosks.town.example.com').exists(k, has(k.status) && k.status.atWork == 3)
    within: 30s
    because: status.atWork is the number of ready Pods
  - eventually: objects('kiosks.town.example.com').all(k, k.status.observedGeneration == k.metadata.generation)
    within: 30s
    because: status.observedGeneration is the generation that the status describes
