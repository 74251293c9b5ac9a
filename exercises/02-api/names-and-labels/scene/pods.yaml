apiVersion: v1
kind: Pod
metadata:
  name: search-api
  labels:
    team: search
    env: prod
spec:
  containers:
  - name: app
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: indexer
  labels:
    team: search
    env: test
spec:
  containers:
  - name: app
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: cart
  labels:
    team: shop
    env: prod
spec:
  containers:
  - name: app
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: wishlist
  labels:
    team: shop
    env: test
spec:
  containers:
  - name: app
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: checkout
  labels:
    team: shop
    env: prod
spec:
  containers:
  - name: app
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: invoices
  labels:
    team: billing
    env: prod
spec:
  containers:
  - name: app
    image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: refunds
  labels:
    team: billing
    env: test
spec:
  containers:
  - name: app
    image: nginx:1.27
