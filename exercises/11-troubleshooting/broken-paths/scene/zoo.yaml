apiVersion: apps/v1
kind: Deployment
metadata: { name: otters }
spec:
  selector: { matchLabels: { app: otters } }
  template:
    metadata: { labels: { app: otters } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=otters play"] }
---
apiVersion: v1
kind: Service
metadata: { name: otters }
spec:
  selector: { app: otters }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: penguins }
spec:
  selector: { matchLabels: { app: penguins } }
  template:
    metadata: { labels: { app: penguins } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=penguins waddle"] }
---
apiVersion: v1
kind: Service
metadata: { name: penguins }
spec:
  selector: { app: penguins }
  ports: [{ port: 80, targetPort: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: giraffes }
spec:
  selector: { matchLabels: { app: giraffes } }
  template:
    metadata: { labels: { app: giraffes } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=giraffes chew"] }
---
apiVersion: v1
kind: Service
metadata: { name: giraffes }
spec:
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: giraffes-written-down
  labels: { kubernetes.io/service-name: giraffes }
addressType: IPv4
ports: [{ port: 5678 }]
endpoints: [{ addresses: [10.244.1.99] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: kitchen }
spec:
  selector: { matchLabels: { app: kitchen } }
  template:
    metadata: { labels: { app: kitchen } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=hay and herring"] }
---
apiVersion: v1
kind: Service
metadata: { name: kitchen }
spec:
  selector: { app: kitchen }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: pharmacy }
spec:
  selector: { matchLabels: { app: pharmacy } }
  template:
    metadata: { labels: { app: pharmacy } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=take two a day"] }
---
apiVersion: v1
kind: Service
metadata: { name: pharmacy }
spec:
  selector: { app: pharmacy }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Pod
metadata: { name: keeper, labels: { role: zookeeper } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: v1
kind: Pod
metadata: { name: vet, labels: { role: vet } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: v1
kind: Pod
metadata: { name: visitor, labels: { role: visitor } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: kitchen }
spec:
  podSelector: { matchLabels: { app: kitchen } }
  ingress:
    - from: [{ podSelector: { matchLabels: { role: keeper } } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: vet }
spec:
  podSelector: { matchLabels: { role: vet } }
  policyTypes: [Egress]
  egress:
    - to: [{ podSelector: { matchLabels: { app: pharmacy } } }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: zoo }
spec:
  ingressClassName: generic
  rules:
    - host: zoo.example
      http:
        paths:
          - { path: /otters, pathType: Prefix, backend: { service: { name: otters, port: { number: 8080 } } } }
          - { path: /penguins, pathType: Prefix, backend: { service: { name: penguins, port: { number: 80 } } } }
          - { path: /giraffes, pathType: Prefix, backend: { service: { name: giraffes, port: { number: 80 } } } }
