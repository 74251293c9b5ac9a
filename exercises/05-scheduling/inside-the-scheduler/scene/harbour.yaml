apiVersion: apps/v1
kind: Deployment
metadata: { name: ferry }
spec:
  selector: { matchLabels: { ship: ferry } }
  template:
    metadata: { labels: { ship: ferry } }
    spec:
      schedulerName: harbour-master
      containers:
        - { name: ship, image: "nginx:1.27" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tanker }
spec:
  selector: { matchLabels: { ship: tanker } }
  template:
    metadata: { labels: { ship: tanker } }
    spec:
      containers:
        - { name: ship, image: "nginx:1.27", resources: { requests: { memory: 40Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: yacht }
spec:
  replicas: 4
  strategy: { type: Recreate }
  selector: { matchLabels: { ship: yacht } }
  template:
    metadata: { labels: { ship: yacht } }
    spec:
      # At most one Pod with the label ship=yacht per node.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { ship: yacht } }
      containers:
        - { name: ship, image: "nginx:1.27", resources: { requests: { cpu: 200m } } }
---
apiVersion: v1
kind: Pod
metadata: { name: seaplane }
spec:
  schedulingGates: [{ name: pilot-asleep }]
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 10
          preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] }
  containers:
    - { name: plane, image: "nginx:1.27", resources: { requests: { cpu: 300m, memory: 300Mi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: crane }
spec:
  nodeSelector: { kubernetes.io/hostname: node-3 }
  containers:
    - { name: crane, image: "nginx:1.27", resources: { requests: { cpu: 250m, memory: 100Mi } } }
