apiVersion: v1
kind: Namespace
metadata: { name: museum }
---
apiVersion: v1
kind: Namespace
metadata: { name: street }
