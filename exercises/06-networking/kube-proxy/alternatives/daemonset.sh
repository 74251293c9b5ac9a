answer chance 1/5
kubectl get deployment dentist -o json | jq '{apiVersion, kind: "DaemonSet", metadata: {name: "dentist"}, spec: {selector: .spec.selector, template: .spec.template}}' | kubectl create -f -
kubectl delete deployment dentist
kubectl patch service dentist -p '{"spec":{"sessionAffinity":"None","externalTrafficPolicy":"Local"}}'
