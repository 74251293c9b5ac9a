apiVersion: v1
kind: Namespace
metadata: { name: freight }
---
apiVersion: v1
kind: Namespace
metadata: { name: passengers }
