# Creates and then updates a Website while faults are injected into the operator.
apiVersion: kubefold/v1
kind: Check
metadata: { name: scale }
spec:
  duration: 25s
  runs: 8
  steps:
  - after: 1s
    run: >-
      echo '{"apiVersion": "hosting.example.com/v1", "kind": "Website", "metadata": {"name": "blog"}, "spec": {"replicas": 2}}' |
      kubectl create -f -
  - { after: 12s, run: "kubectl patch website blog --type=merge -p '{\"spec\": {\"replicas\": 3}}'" }
  faults: { kinds: [ContainerCrash] }
  expect:
  - eventually: pods.labelled('website=blog').ready().size() == 3
    within: 1m
    for: 5s
    because: a Website has the desired number of Pods
