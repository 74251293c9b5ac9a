apiVersion: v1
kind: Pod
metadata:
  name: cart
  labels: { team: shop, env: prod }
spec:
  containers:
    - name: app
      image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: cart-next
  labels: { team: shop, env: test }
spec:
  containers:
    - name: app
      image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger
  labels: { team: billing, env: prod }
spec:
  containers:
    - name: app
      image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger-next
  labels: { team: billing, env: test }
spec:
  containers:
    - name: app
      image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: search
  labels: { team: discovery, env: prod }
spec:
  containers:
    - name: app
      image: nginx:1.27
