# Exercise setup: injects the faults.
apiVersion: v1
kind: Pod
metadata:
  name: fault-1
spec:
  nodeName: control-plane
  restartPolicy: Never
  containers:
  - name: inject
    image: busybox
    command:
    - sh
    - -c
    - mv /host/etc/kubernetes/manifests/kube-controller-manager.yaml /host/etc/kubernetes/manifests/kube-scheduler.yaml /host/etc/kubernetes/
    volumeMounts:
    - name: host
      mountPath: /host
  volumes:
  - name: host
    hostPath:
      path: /
---
apiVersion: v1
kind: Pod
metadata:
  name: fault-2
spec:
  nodeName: node-2
  restartPolicy: Never
  hostPID: true
  containers:
  - name: inject
    image: busybox
    command: [chroot, /host, systemctl, stop, kubelet]
    securityContext:
      privileged: true
    volumeMounts:
    - name: host
      mountPath: /host
  volumes:
  - name: host
    hostPath:
      path: /
