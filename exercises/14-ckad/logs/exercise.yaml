id: ckad/logs
level: exam
minutes: 6
exam: { domain: observability, points: 5, lesson: troubleshooting/broken-workloads }
world: { nodes: 1, seed: 9, addOns: [metrics-server] }
scene:
  apply: [scene/station.yaml]
  command: >-
    kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]';
    kubectl set env deployment announcer -n station VOICE=otto; sleep 50
  verify:
    - { command: kubectl top pods -n station, contains: luggage }
protect: true
tasks:
  why:
    mode: level
    weight: 2
    check:
      all:
        - { command: cat why.txt, contains: ERROR the tape of otto has no numbers above 2, message: not-why }
        - { command: echo =$(grep -v ERROR why.txt | grep -c .)=, contains: =0=, message: too-much }
  back:
    keep:
      - object: { resource: deployments.apps, namespace: station, name: announcer }
        paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"]
        message: other-voice
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, namespace: station, name: announcer }
          where: { status.updatedReplicas: 2, status.readyReplicas: 2, status.replicas: 2 }
          message: not-ready
        - object: { resource: deployments.apps, namespace: station, name: announcer }
          where: { "spec.template.spec.containers[0].env[name=VOICE].value": anna }
          message: other-voice
  heavy:
    mode: level
    check:
      command: >-
        [ "pod/$(sed 's|^pod/||; s/ *$//' heavy.txt)" = "$(kubectl get pods -n station -l app=luggage -o name)" ] && echo matches
      contains: matches
      message: not-that
