apiVersion: kubefold/v1
kind: Check
metadata:
  name: orders-survive
spec:
  manifests: [db.yaml, service.yaml]
  nodes: [{ count: 2, zones: [a] }]
  addOns: [disk-driver, local-path-storage]
  duration: 20s
  steps:
    - { name: order, after: 0s, run: kubectl exec service/db -- sh -c 'echo jasmine > /var/lib/orders/1' }
  expect:
    - never: lostData('statefulset/db', 'db', '/var/lib/orders')
    - when: "!answers('http://db:8080/orders/1')"
      then: answers('http://db:8080/orders/1')
      within: 90s
    - when: nodes.exists(n, has(n.spec.unschedulable) && pods.exists(p, p.spec.?nodeName.orValue('') == n.metadata.name))
      then: "!nodes.exists(n, has(n.spec.unschedulable) && pods.exists(p, p.spec.?nodeName.orValue('') == n.metadata.name))"
      within: 90s
    - always: >-
        persistentvolumeclaims.all(c, !('ReadWriteMany' in c.spec.accessModes) && (c.spec.?storageClassName.orValue('') in ['disk', 'local-path'] ||
        persistentvolumes.exists(v, v.metadata.name == c.spec.?volumeName.orValue('') && (has(v.spec.hostPath) || has(v.spec.local))) ||
        storageclasses.exists(s, s.metadata.name == c.spec.?storageClassName.orValue('') && s.provisioner == 'disk.csi.example.com')))
    - stable: answers('http://db:8080/orders/1')
      within: 2m
      for: 3m
    - eventually: >-
        pods.labelled('app=db').all(p, p.spec.containers.exists(c, c.image.matches('^(docker.io/)?kubefold/tea-shop-db:') &&
        (!has(c.command) || (has(c.args) ? c.args : c.command).exists(word, word.trim().matches('(^|/|exec |; |&& )tea-shop-db$')))))
      after: deployed
      within: 1s
    - eventually: >-
        pods.all(p, !has(p.spec.activeDeadlineSeconds) && p.spec.containers.all(c, !has(c.livenessProbe) ||
        c.livenessProbe.?initialDelaySeconds.orValue(0) + c.livenessProbe.periodSeconds * c.livenessProbe.failureThreshold <= 180))
      after: deployed
      within: 1s
  faults:
    kinds: [ContainerCrash, NodeDrain]
    max: 1
    durations: [2m]
    search: exhaustive
