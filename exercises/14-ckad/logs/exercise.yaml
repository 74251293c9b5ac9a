id: ckad/logs
level: exam
minutes: 6
exam: { domain: observability, points: 5 }
world: { nodes: 1, seed: 9, addOns: [metrics-server] }
scene:
  apply: [scene/station.yaml]
  typed: >-
    kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]';
    kubectl set env deployment announcer -n station VOICE=otto; sleep 50
  holds:
    - { typed: kubectl top pods -n station, shows: luggage }
tasks:
  why:
    mode: level
    weight: 2
    check:
      all:
        - { typed: cat why.txt, shows: the tape of otto has no numbers above 2, says: not-why }
        - { typed: cat why.txt, shows: WARN, not: true, says: too-much }
  back:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, namespace: station, name: announcer }
          where: { status.updatedReplicas: 2, status.readyReplicas: 2, status.replicas: 2 }
          says: not-ready
        - { typed: kubectl logs -n station deploy/announcer, shows: platform 3, says: other-voice }
  heavy:
    mode: level
    check: { typed: cat heavy.txt, shows: luggage-, says: not-that }
