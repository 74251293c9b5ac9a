# catches: intruder
# message: evidence-gone
pod=$(kubectl logs -n kube-system kube-apiserver-control-plane | grep /exec | grep cleaner | jq -r .objectRef.name)
kubectl delete pod $pod --now
