apiVersion: v1
kind: Namespace
metadata: { name: cellar }
---
apiVersion: v1
kind: Namespace
metadata: { name: first-floor }
---
apiVersion: v1
kind: Namespace
metadata: { name: attic }
