apiVersion: v1
kind: Pod
metadata: { name: ledger, namespace: payments, labels: { app: ledger } }
spec:
  containers: [{ name: api, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: ledger, namespace: payments }
spec:
  selector: { app: ledger }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: checkout, namespace: payments, labels: { app: checkout } }
spec:
  containers:
    - { name: web, image: "nginx:1.27" }
    - { name: admin, image: "hashicorp/http-echo:1.0", args: ["-listen=:8080", "-text=admin"] }
---
apiVersion: v1
kind: Service
metadata: { name: checkout, namespace: payments }
spec:
  selector: { app: checkout }
  ports: [{ name: web, port: 80 }, { name: admin, port: 8080 }]
---
apiVersion: v1
kind: Pod
metadata: { name: billing, namespace: payments, labels: { role: billing } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: reports, namespace: payments, labels: { role: reports } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: reports, namespace: payments }
spec:
  selector: { role: reports }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: billing, namespace: marketing, labels: { role: billing } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: newsletter, namespace: marketing }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
