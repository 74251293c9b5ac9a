kubectl delete service penguins giraffes
kubectl delete endpointslice giraffes-written-down --ignore-not-found
kubectl expose deployment penguins --port=80 --target-port=5678
kubectl expose deployment giraffes --port=80 --target-port=5678
kubectl get networkpolicy kitchen -o yaml | sed 's/role: keeper/role: zookeeper/' | kubectl replace -f -
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: vet-dns }
spec:
  podSelector: { matchLabels: { role: vet } }
  policyTypes: [Egress]
  egress:
  - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
    ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
END
