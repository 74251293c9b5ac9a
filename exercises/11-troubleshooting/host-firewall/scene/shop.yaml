apiVersion: v1
kind: Pod
metadata: { name: frontend }
spec:
  nodeName: node-1
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: v1
kind: Pod
metadata: { name: catalog, labels: { app: catalog } }
spec:
  nodeName: node-2
  containers:
    - { name: main, image: "busybox:1.36", command: [sh, -c, "echo catalog started; exec httpd -f -p 8080 -h /etc"] }
---
apiVersion: v1
kind: Service
metadata: { name: catalog }
spec:
  selector: { app: catalog }
  ports: [{ port: 80, targetPort: 8080 }]
