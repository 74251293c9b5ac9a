apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 1
      hostNetwork: true
      containers:
      - name: main
        image: "nginx"
        securityContext: { privileged: true }
        volumeMounts:
        - { name: runtime, mountPath: /runtime.sock }
      volumes:
      - { name: runtime, hostPath: { path: /run/containerd/containerd.sock } }
