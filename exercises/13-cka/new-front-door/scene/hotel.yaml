apiVersion: v1
kind: Pod
metadata: { name: lobby, namespace: hotel, labels: { app: lobby } }
spec:
  containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: ["-text=welcome"] }]
---
apiVersion: v1
kind: Pod
metadata: { name: rooms, namespace: hotel, labels: { app: rooms } }
spec:
  containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: ["-text=a room with a view"] }]
---
apiVersion: v1
kind: Pod
metadata: { name: kitchen, namespace: hotel, labels: { app: kitchen } }
spec:
  containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: ["-text=soup of the day"] }]
---
apiVersion: v1
kind: Service
metadata: { name: lobby, namespace: hotel }
spec:
  selector: { app: lobby }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: rooms, namespace: hotel }
spec:
  selector: { app: rooms }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: kitchen, namespace: hotel }
spec:
  selector: { app: kitchen }
  ports: [{ port: 8080, targetPort: 5678 }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: hotel, namespace: hotel }
spec:
  ingressClassName: retired
  rules:
  - host: hotel.example
    http:
      paths:
      - { path: /, pathType: Prefix, backend: { service: { name: lobby, port: { number: 80 } } } }
      - { path: /rooms, pathType: Prefix, backend: { service: { name: rooms, port: { number: 80 } } } }
      - { path: /kitchen, pathType: Exact, backend: { service: { name: kitchen, port: { number: 8080 } } } }
