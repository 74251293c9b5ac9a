id: cks/ships-log
level: exam
minutes: 8
exam: { domain: runtime, points: 8, lesson: security/secrets-at-rest }
world: { controlPlanes: 1, nodes: 1, seed: 13 }
tasks:
  secrets:
    mode: eventually
    within: 3
    weight: 2
    when: kubectl create secret generic grader-s --from-literal=heading=north; kubectl get secret grader-s; kubectl delete secret grader-s
    check:
      all:
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-s, contains: '"verb":"create"', message: nothing-written }
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-s, contains: '"verb":"get"', message: nothing-written }
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-s, contains: '"verb":"delete"', message: nothing-written }
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-s, contains: 'bm9ydGg=', not: true, message: too-much }
        - command: kubectl get pod -n kube-system kube-apiserver-control-plane -o yaml
          contains: /etc/kubernetes/pki/audit.yaml
          message: policy-path
  deletions:
    mode: eventually
    within: 3
    weight: 2
    when: kubectl create configmap grader-c; kubectl get configmap grader-c; kubectl label configmap grader-c a=b; kubectl delete configmap grader-c
    check:
      all:
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-c, contains: '"verb":"delete"', message: no-deletion }
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-c, contains: '"verb":"create"', not: true, message: chatter }
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-c, contains: '"verb":"get"', not: true, message: chatter }
        - { command: kubectl logs -n kube-system kube-apiserver-control-plane | grep grader-c, contains: '"verb":"patch"', not: true, message: chatter }
