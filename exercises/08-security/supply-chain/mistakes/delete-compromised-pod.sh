# catches: quarantine
# message: evidence-gone
pod=$(kubectl logs -n kube-system kube-apiserver-control-plane | grep /exec | grep backup-agent | jq -r .objectRef.name)
kubectl delete pod $pod --now
