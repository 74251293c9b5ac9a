kubectl create serviceaccount counter
kubectl create rolebinding counter --clusterrole=view --serviceaccount=default:counter
kubectl patch deployment counter -p '{"spec":{"template":{"spec":{"serviceAccountName":"counter"}}}}'
kubectl delete rolebinding now-it-works
kubectl patch serviceaccount default -p '{"automountServiceAccountToken":false}'
kubectl rollout restart deployment sweeper
kubectl create token counter --duration=600s > inspector.txt
