classes-and-recovery:
  - title: the claim is deleted too
    task: install-driver
    failsWith: destroyed
    run: kubectl apply -f add-ons/disk-driver.yaml; kubectl delete pvc data-db-0 --wait=false
  - title: a second taint with the same key
    task: node-failure
    solution: {}
    run: |
      kubectl taint node node-2 node.kubernetes.io/out-of-service=x:NoSchedule
  - title: driver object only
    task: install-driver
    failsWith: no-driver
    run: |
      kubectl apply -f - <<'END'
      apiVersion: storage.k8s.io/v1
      kind: CSIDriver
      metadata: { name: disk.csi.example.com }
      spec: {}
      END
volumes:
  - title: another container comes first
    task: survive-restart
    solution: {}
    run: |
      kubectl patch deployment api -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
  - title: two replicas
    task: survive-restart
    solution: {}
    run: |
      kubectl scale deploy api --replicas=2
