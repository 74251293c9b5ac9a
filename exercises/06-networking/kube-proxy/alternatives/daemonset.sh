answer probability 1/5
kubectl get deployment booking -o json | jq '{apiVersion, kind: "DaemonSet", metadata: {name: "booking"}, spec: {selector: .spec.selector, template: .spec.template}}' | kubectl create -f -
kubectl delete deployment booking
kubectl patch service booking -p '{"spec":{"sessionAffinity":"None","externalTrafficPolicy":"Local"}}'
