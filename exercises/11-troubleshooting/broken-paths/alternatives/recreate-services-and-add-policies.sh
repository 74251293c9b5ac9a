kubectl delete service cart search
kubectl delete endpointslice search-manual --ignore-not-found
kubectl expose deployment cart --port=80 --target-port=5678
kubectl expose deployment search --port=80 --target-port=5678
kubectl get networkpolicy payments -o yaml | sed 's/role: checkout/role: checkout-api/' | kubectl replace -f -
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: invoicer-dns }
spec:
  podSelector: { matchLabels: { role: invoicer } }
  policyTypes: [Egress]
  egress:
  - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
    ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
END
