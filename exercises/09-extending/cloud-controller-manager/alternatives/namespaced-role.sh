kubectl create role load-balancers -n fair --verb=patch --resource=services/status
kubectl create rolebinding load-balancers -n fair --role=load-balancers --serviceaccount=kube-system:cloud-controller-manager
kubectl patch deployment cloud-controller-manager -n kube-system -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists","effect":"NoSchedule"}]}}}}'
sleep 40
cloud delete node-3
kubectl delete node node-3
