# Starts with no Pods, so the controller must scale up.
apiVersion: kubefold/v1
kind: Check
metadata: { name: scale-up }
spec:
  duration: 5s
  runs: 1
  steps:
  - { after: 1s, run: kubectl create configmap worker-pool --from-literal=replicas=4 }
  expect:
  - eventually: pods.labelled('app=worker').ready().size() == 4
    within: 1m
    for: 10s
    because: the controller creates Pods until the desired count of four is reached
