apiVersion: kubefold/v1
kind: Check
metadata:
  name: nothing-left-behind
spec:
  manifests: [websites.yaml, operator.yaml]
  cluster: one-node
  duration: 10s
  steps:
    - { name: sold-out, after: 10s, run: kubectl delete website matcha }
  expect:
    - stable: pods.labelled('site=matcha').size() == 0
      within: 70s
      for: 20s
    - stable: >-
        pods.labelled('app=site').size() == 1 &&
        pods.labelled('site=sencha').ready().exists(p, p.spec.containers.exists(c, c.image.startsWith('nginx')))
      within: 70s
      for: 20s
    - sometimes: pods.labelled('app=site').ready().size() == 2
  faults:
    kinds: [ContainerCrash, PodDeletion]
    max: 1
    search: exhaustive
