id: cka/photo-album
level: exam
exam: { domain: storage, points: 5, lesson: storage/volumes-and-claims }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/album.yaml]
  onNodes: { node-1: "mkdir -p /srv/photos; echo grandmother at the sea > /srv/photos/1962.txt" }
protect: true
tasks:
  volume:
    keep:
      - { object: { resource: persistentvolumeclaims, namespace: family, name: album }, paths: [spec.storageClassName, spec.resources] }
    weight: 2
    check:
      all:
        - object: { resource: persistentvolumes, name: photos }
          where:
            spec.capacity.storage: 2Gi
            "spec.accessModes[0]": ReadOnlyMany
            "spec.accessModes[1]": absent
            spec.persistentVolumeReclaimPolicy: Retain
            status.phase: Bound
            spec.claimRef.namespace: family
            spec.claimRef.name: album
        - command: kubectl get pv photos -o jsonpath='{.spec.hostPath.path}{.spec.local.path}' | grep -Eq '^/srv/photos/?$' && echo matches
          contains: matches
          message: wrong-directory
  album:
    weight: 3
    check:
      all:
        - { container: { resource: pods, namespace: family, name: album }, image: "busybox:1.36", executes: sleep infinity }
        - command: >-
            volume=$(kubectl get pod album -n family -o jsonpath='{.spec.volumes[?(@.persistentVolumeClaim.claimName=="album")].name}');
            kubectl get pod album -n family -o jsonpath='{range .spec.containers[*].volumeMounts[*]}<{.name}={.mountPath}>{end}' | grep -Eq "<$volume=/photos/?>" && echo mounted
          contains: mounted
          message: not-by-claim
        - any:
            - { command: kubectl exec -n family album -- cat /photos/1962.txt, contains: grandmother }
            # The Pod is right even if the volume is missing.
            - { object: { resource: persistentvolumeclaims, namespace: family, name: album }, where: { status.phase: Pending } }
          message: empty-album
