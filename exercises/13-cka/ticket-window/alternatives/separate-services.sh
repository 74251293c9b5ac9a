kubectl expose deployment tickets -n circus --port=80 --target-port=5678
kubectl apply -f - <<END
apiVersion: v1
kind: Service
metadata: { name: tickets-external, namespace: circus }
spec:
  type: NodePort
  selector: { app: tickets }
  ports: [{ port: 5678, nodePort: 30123 }]
---
apiVersion: v1
kind: Service
metadata: { name: clowns, namespace: circus }
spec:
  clusterIP: None
  selector: { app: clown }
END
