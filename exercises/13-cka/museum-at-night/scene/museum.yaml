apiVersion: v1
kind: Pod
metadata: { name: vault, namespace: museum, labels: { room: vault } }
spec:
  containers: [{ name: door, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: vault, namespace: museum }
spec:
  selector: { room: vault }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop, namespace: museum, labels: { room: shop } }
spec:
  containers:
    - { name: counter, image: "nginx:1.27" }
    - { name: back-door, image: "hashicorp/http-echo:1.0", args: ["-listen=:8080", "-text=deliveries"] }
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: museum }
spec:
  selector: { room: shop }
  ports: [{ name: counter, port: 80 }, { name: back-door, port: 8080 }]
---
apiVersion: v1
kind: Pod
metadata: { name: guard, namespace: museum, labels: { role: guard } }
spec:
  containers: [{ name: lamp, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: cleaner, namespace: museum, labels: { role: cleaner } }
spec:
  containers: [{ name: broom, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: cleaner, namespace: museum }
spec:
  selector: { role: cleaner }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: guard, namespace: street, labels: { role: guard } }
spec:
  containers: [{ name: uniform, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: thief, namespace: street }
spec:
  containers: [{ name: mask, image: "nginx:1.27" }]
