id: cka/tide-table
level: exam
exam: { domain: workloads, points: 5, lesson: configuration/configmaps-and-secrets }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/board.yaml]
  files: [scene/tides.txt]
protect: true
tasks:
  table:
    weight: 2
    check:
      all:
        - command: kubectl exec -n bay deploy/board -- cat /etc/tides/tides.txt
          contains: "low water 08:05\nhigh water 14:20\nlow water 20:31"
          message: no-table
        - command: >-
            kubectl get deployment board -n bay
            -o jsonpath=' {.spec.template.spec.volumes[*].configMap.name} {.spec.template.spec.volumes[*].projected.sources[*].configMap.name} '
            | grep -q ' tides ' && echo mounted
          contains: mounted
          message: not-from-configmap
  key:
    weight: 2
    check:
      all:
        - { object: { resource: secrets, namespace: bay, name: radio }, where: { data.key: a2VlbA== }, message: no-key }
        - { command: kubectl exec -n bay deploy/board -- printenv RADIO_KEY, contains: keel, message: silent }
        - object: { resource: deployments.apps, namespace: bay, name: board }
          where:
            "spec.template.spec.containers[0].env[name=RADIO_KEY].valueFrom.secretKeyRef.name": radio
            "spec.template.spec.containers[0].env[name=RADIO_KEY].valueFrom.secretKeyRef.key": key
          message: not-from-secret
  room:
    check:
      all:
        - object: { resource: deployments.apps, namespace: bay, name: board }
          where:
            "spec.template.spec.containers[0].resources.limits.cpu": 100m
            "spec.template.spec.containers[0].resources.limits.memory": 64Mi
          message: wrong-limits
        - object: { resource: pods, namespace: bay, labels: { app: board } }
          where:
            metadata.deletionTimestamp: absent
            status.qosClass: Guaranteed
            "spec.containers[0].resources.limits.cpu": 100m
            "spec.containers[0].resources.limits.memory": 64Mi
          message: not-guaranteed
