# Checks the status that the operator reports for a Website.
apiVersion: kubefold/v1
kind: Check
metadata: { name: status }
spec:
  duration: 25s
  runs: 1
  steps:
  - after: 1s
    run: >-
      echo '{"apiVersion": "hosting.example.com/v1", "kind": "Website", "metadata": {"name": "blog"}, "spec": {"replicas": 2}}' |
      kubectl create -f -
  - { after: 12s, run: "kubectl patch website blog --type=merge -p '{\"spec\": {\"replicas\": 3}}'" }
  expect:
  - eventually: objects('websites.hosting.example.com').exists(k, has(k.status) && k.status.readyReplicas == 3)
    within: 30s
    because: status.readyReplicas is the number of ready Pods
  - eventually: objects('websites.hosting.example.com').all(k, k.status.observedGeneration == k.metadata.generation)
    within: 30s
    because: status.observedGeneration is the generation that the status describes
  - never: >-
      objects('websites.hosting.example.com').exists(k, has(k.status) && has(k.status.readyReplicas) &&
      k.status.readyReplicas > pods.labelled('website=blog').ready().size())
    because: status.readyReplicas does not count Pods that are not ready
