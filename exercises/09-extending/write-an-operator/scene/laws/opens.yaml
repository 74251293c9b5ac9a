# Creates and then updates a Kiosk while faults are injected into the operator.
apiVersion: kubefold/v1
kind: Check
metadata: { name: opens }
spec:
  duration: 25s
  runs: 8
  steps:
  - after: 1s
    run: >-
      echo '{"apiVersion": "town.example.com/v1", "kind": "Kiosk", "metadata": {"name": "pier"}, "spec": {"clerks": 2}}' |
      kubectl create -f -
  - { after: 12s, run: "kubectl patch kiosk pier --type=merge -p '{\"spec\": {\"clerks\": 3}}'" }
  faults: { kinds: [ContainerCrash] }
  expect:
  - eventually: pods.labelled('kiosk=pier').ready().size() == 3
    within: 1m
    for: 5s
    because: a Kiosk has the desired number of Pods
