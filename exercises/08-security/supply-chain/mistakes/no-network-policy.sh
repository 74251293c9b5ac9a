# catches: quarantine
# message: egress-open
pod=$(kubectl logs -n kube-system kube-apiserver-control-plane | grep /exec | grep backup-agent | jq -r .objectRef.name)
kubectl label pod $pod app- quarantine=yes
