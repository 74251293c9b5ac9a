id: cka/scrolls
level: exam
exam: { domain: storage, points: 5, lesson: storage/classes-and-recovery }
minutes: 6
world: { nodes: 1, addOns: [local-path-storage] }
scene:
  apply: [scene/library.yaml]
protect: true
tasks:
  class:
    keep:
      - { object: { resource: storageclasses.storage.k8s.io, name: local-path } }
    weight: 2
    check:
      all:
        - object: { resource: storageclasses.storage.k8s.io, name: vellum }
          where: { provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain }
        - command: kubectl get storageclass | grep -c '(default)'; kubectl get storageclass vellum --no-headers
          contains: "1\nvellum (default)"
          message: which-by-default
  scribe:
    weight: 2
    check:
      all:
        - object: { resource: persistentvolumeclaims, namespace: library, name: scrolls }
          where: { status.phase: Bound, spec.storageClassName: vellum, spec.resources.requests.storage: 1Gi }
          message: no-room
        - command: >-
            volume=$(kubectl get deployment scribe -n library -o jsonpath='{.spec.template.spec.volumes[?(@.persistentVolumeClaim.claimName=="scrolls")].name}');
            kubectl get deployment scribe -n library -o jsonpath='{range .spec.template.spec.containers[*].volumeMounts[*]}<{.name}={.mountPath}>{end}' | grep -Eq "<$volume=/scrolls/?>" && echo mounted
          contains: mounted
          message: not-mounted
        - { command: kubectl exec -n library deploy/scribe -- test -d /scrolls && echo mounted, contains: mounted, message: not-mounted }
