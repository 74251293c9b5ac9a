# Injects container crashes into the controller while its Pods are deleted.
apiVersion: kubefold/v1
kind: Check
metadata: { name: recovery }
spec:
  duration: 35s
  runs: 12
  steps:
  - { after: 1s, run: kubectl create configmap worker-pool --from-literal=replicas=3 }
  - { after: 15s, run: kubectl delete pods -l app=worker --wait=false }
  faults: { kinds: [ContainerCrash] }
  expect:
  - always: pods.labelled('app=worker').filter(p, !has(p.metadata.deletionTimestamp)).size() <= 3
    because: the number of Pods never exceeds three
  - eventually: pods.labelled('app=worker').ready().size() == 3
    within: 1m
    because: three Pods run again after the faults
