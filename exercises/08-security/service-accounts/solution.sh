kubectl create serviceaccount counter
kubectl create role counts --verb=list --resource=pods
kubectl create rolebinding counter --role=counts --serviceaccount=default:counter
kubectl set serviceaccount deployment counter counter
kubectl delete rolebinding now-it-works
kubectl patch deployment sweeper -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl create token counter --duration=10m > inspector.txt
