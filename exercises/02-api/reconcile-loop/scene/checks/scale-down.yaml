# Starts with five Pods when two are desired, so the controller must scale down.
apiVersion: kubefold/v1
kind: Check
metadata: { name: scale-down }
spec:
  duration: 10s
  runs: 1
  steps:
  - { after: 1s, run: for n in 1 2 3 4 5; do kubectl run old-$n --labels=app=worker --image=nginx:1.27; done }
  - { after: 5s, run: kubectl create configmap worker-pool --from-literal=replicas=2 }
  expect:
  - eventually: pods.labelled('app=worker').ready().size() == 2
    within: 1m
    for: 10s
    because: the controller deletes Pods above the desired count of two
