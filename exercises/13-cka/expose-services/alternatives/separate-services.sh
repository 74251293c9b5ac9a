kubectl expose deployment reservations -n booking --port=80 --target-port=5678
kubectl apply -f - <<END
apiVersion: v1
kind: Service
metadata: { name: reservations-external, namespace: booking }
spec:
  type: NodePort
  selector: { app: reservations }
  ports: [{ port: 5678, nodePort: 30123 }]
---
apiVersion: v1
kind: Service
metadata: { name: cache-nodes, namespace: booking }
spec:
  clusterIP: None
  selector: { app: cache }
END
