apiVersion: v1
kind: Pod
metadata: { name: cook, namespace: castle, labels: { person: cook } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Pod
metadata: { name: kitchen, namespace: castle, labels: { app: kitchen } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Pod
metadata: { name: chest, namespace: castle, labels: { app: chest } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Pod
metadata: { name: jester, namespace: castle, labels: { person: jester } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: kitchen, namespace: castle }
spec: { selector: { app: kitchen }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: chest, namespace: castle }
spec: { selector: { app: chest }, ports: [{ port: 80 }] }
