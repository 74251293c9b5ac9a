id: cks/ships-log
level: exam
minutes: 8
exam: { domain: runtime, points: 8 }
world: { controlPlanes: 1, nodes: 1, seed: 13 }
tasks:
  secrets:
    mode: eventually
    within: 1
    weight: 2
    when: kubectl create secret generic course --from-literal=heading=north
    check:
      all:
        - { typed: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep course', shows: '"verb":"create"', says: nothing-written }
        - { typed: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep course', shows: bm9ydGg=, not: true, says: too-much }
  deletions:
    mode: eventually
    within: 1
    weight: 2
    when: kubectl create configmap buoy; kubectl delete configmap buoy
    check:
      all:
        - { typed: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep buoy', shows: '"verb":"delete"', says: no-deletion }
        - { typed: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep buoy', shows: '"verb":"create"', not: true, says: chatter }
