kubectl patch pod giant-pacific-octopus-called-marguerite -p '{"metadata":{"labels":{"hungry":"yes"}}}'
kubectl get pods --field-selector spec.nodeName=node-2 -o name > node-2.txt
kubectl get pod eel -o wide --no-headers | awk '{print $6}' > address.txt
kubectl run shark --image=nginx:1.27 --labels=tank=open --dry-run=client -o yaml > shark.yaml
kubectl create -f shark.yaml
