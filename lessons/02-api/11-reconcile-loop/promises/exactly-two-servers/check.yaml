apiVersion: kubefold/v1
kind: Check
metadata:
  name: exactly-two-servers
spec:
  manifests: [controller.yaml, permissions.yaml, service.yaml]
  cluster: one-node
  duration: 5s
  expect:
    - never: pods.labelled('app=web').filter(p, !has(p.metadata.deletionGracePeriodSeconds)).size() > 2
    - stable: pods.labelled('app=web').ready().size() == 2 && answers('http://web/')
      within: 90s
      for: 70s
    - always: pods.labelled('app=web').all(p, p.spec.containers.exists(c, c.image.matches('(^|library/)nginx(:|$)')))
  faults:
    kinds: [ContainerCrash, PodDeletion]
    max: 2
    minInterval: 5s
    search: exhaustive
