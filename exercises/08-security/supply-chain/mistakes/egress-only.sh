# catches: quarantine
# message: ingress-open
pod=$(kubectl logs -n kube-system kube-apiserver-control-plane | grep /exec | grep backup-agent | jq -r .objectRef.name)
kubectl label pod $pod app- quarantine=yes
printf 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: quarantine }\nspec:\n  podSelector: { matchLabels: { quarantine: "yes" } }\n  policyTypes: [Egress]\n' | kubectl apply -f -
