id: cks/ships-log
level: exam
minutes: 8
exam: { domain: runtime, points: 8, lesson: security/secrets-at-rest }
world: { controlPlanes: 1, nodes: 1, seed: 13 }
tasks:
  secrets:
    mode: eventually
    within: 1
    weight: 2
    when: kubectl create secret generic course --from-literal=heading=north
    check:
      all:
        - { command: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep course', contains: '"verb":"create"', message: nothing-written }
        - { command: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep course', contains: bm9ydGg=, not: true, message: too-much }
  deletions:
    mode: eventually
    within: 1
    weight: 2
    when: kubectl create configmap buoy; kubectl delete configmap buoy
    check:
      all:
        - { command: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep buoy', contains: '"verb":"delete"', message: no-deletion }
        - { command: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep buoy', contains: '"verb":"create"', not: true, message: chatter }
