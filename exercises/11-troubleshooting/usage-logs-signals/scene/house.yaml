apiVersion: v1
kind: Pod
metadata: { name: boiler, namespace: cellar }
spec:
  volumes: [{ name: rust, emptyDir: {} }]
  containers:
    - name: fire
      image: busybox:1.36
      command:
        - sh
        - -c
        - if [ -f /rust/old ]; then echo "lit again, all is well"; sleep 100d; fi; touch /rust/old; echo "lit"; sleep 3; echo "no water behind valve 7, going out"; exit 1
      volumeMounts: [{ name: rust, mountPath: /rust }]
---
apiVersion: v1
kind: Pod
metadata: { name: washing-machine, namespace: cellar }
spec:
  containers:
    - { name: drum, image: "nginx:1.27" }
---
apiVersion: v1
kind: Pod
metadata: { name: pianist, namespace: first-floor }
spec:
  containers:
    - { name: piano, image: "nginx:1.27" }
---
apiVersion: v1
kind: Pod
metadata: { name: twins, namespace: first-floor }
spec:
  containers:
    - { name: left, image: "busybox:1.36", command: [sh, -c, "echo I know nothing; sleep 100d"] }
    - { name: right, image: "busybox:1.36", command: [sh, -c, "echo the key is under the blue pot; sleep 100d"] }
---
apiVersion: v1
kind: Pod
metadata: { name: collector, namespace: attic }
spec:
  containers:
    - { name: boxes, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 400M, --vm-hang, "0"] }
---
apiVersion: v1
kind: Pod
metadata: { name: inventor, namespace: attic }
spec:
  containers:
    - { name: machine, image: polinux/stress, command: [stress, --cpu, "1"] }
---
apiVersion: v1
kind: Pod
metadata: { name: grand-piano, namespace: first-floor }
spec:
  containers:
    - { name: wing, image: "nginx:1.27", resources: { requests: { cpu: "8" } } }
