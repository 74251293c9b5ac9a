id: cka/photo-album
level: exam
exam: { domain: storage, points: 5, lesson: storage/volumes-and-claims }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/album.yaml]
  onNodes: { node-1: "mkdir -p /srv/photos; echo grandmother at the sea > /srv/photos/1962.txt" }
tasks:
  volume:
    weight: 2
    check:
      object: { resource: persistentvolumes, name: photos }
      where:
        spec.capacity.storage: 2Gi
        "spec.accessModes[0]": ReadOnlyMany
        spec.persistentVolumeReclaimPolicy: Retain
        status.phase: Bound
  album:
    weight: 3
    needs: [volume]
    check:
      all:
        - { command: kubectl exec -n family album -- cat /photos/1962.txt, contains: grandmother, message: empty-album }
        - object: { resource: pods, namespace: family, name: album }
          where: { "spec.volumes[0].persistentVolumeClaim.claimName": album }
          message: not-by-claim
