id: networking/kube-proxy
level: explain
minutes: 30
world: { nodes: 3, seed: 30 }
scene:
  apply: [scene/dentists.yaml]
  verify:
    - { command: kubectl exec patient -- wget -qO- http://dentist/hostname, contains: dentist- }
protect: true
tasks:
  chance:
    mode: answer
    check: { oneOf: ["0.2", "0.20000000019", 20%, 20 %, 1/5], message: other-odds }
  sticky:
    mode: level
    check:
      all:
        - { object: { resource: services, name: dentist }, where: { spec.sessionAffinity: None }, message: always-the-same }
        - { object: { resource: services, name: dentist }, where: { spec.internalTrafficPolicy: Cluster } }
        - { routes: { name: dentist }, to: { labels: { app: dentist } }, port: 80, targetPort: 8080 }
  origin:
    mode: level
    weight: 3
    check:
      all:
        - command: for n in 3 4 5; do curl -s -m 1 http://172.18.0.$n:30032/clientip; echo; done
          contains: "172.18.0.1:"
          message: from-the-corridor
        - command: for n in 3 4 5; do curl -s -m 1 http://172.18.0.$n:30032/clientip; echo; done | grep -c '^172.18.0.1:'
          contains: "3"
          message: closed-door
