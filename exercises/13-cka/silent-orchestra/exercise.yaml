id: cka/silent-orchestra
level: exam
exam: { domain: troubleshooting, points: 7 }
minutes: 9
world: { controlPlanes: 1, nodes: 1 }
scene:
  onNodes:
    control-plane: |
      cd /etc/kubernetes/manifests
      mv kube-scheduler.yaml /root/
      sed -i 's#etcd-servers=https://127.0.0.1:2379#etcd-servers=https://127.0.0.1:2397#' kube-apiserver.yaml
  holds:
    - { typed: kubectl get nodes, shows: refused }
tasks:
  conductor:
    weight: 3
    check: { typed: kubectl get --raw /readyz, shows: ok, says: no-answer }
  seats:
    mode: eventually
    needs: [conductor]
    weight: 2
    within: 15
    when: kubectl run violin --image=nginx:1.27
    check: { object: { resource: pods, name: violin }, where: { spec.nodeName: present }, says: no-seat }
