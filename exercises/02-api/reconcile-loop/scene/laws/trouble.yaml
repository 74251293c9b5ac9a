# Injects container crashes into the controller while its Pods are deleted.
apiVersion: kubefold/v1
kind: Check
metadata: { name: trouble }
spec:
  duration: 35s
  runs: 12
  steps:
  - { after: 1s, run: kubectl create configmap lighthouse --from-literal=lamps=3 }
  - { after: 15s, run: kubectl delete pods -l app=lamp --wait=false }
  faults: { kinds: [ContainerCrash] }
  expect:
  - always: pods.labelled('app=lamp').filter(p, !has(p.metadata.deletionTimestamp)).size() <= 3
    because: the number of Pods never exceeds three
  - eventually: pods.labelled('app=lamp').ready().size() == 3
    within: 1m
    because: three Pods run again after the faults
