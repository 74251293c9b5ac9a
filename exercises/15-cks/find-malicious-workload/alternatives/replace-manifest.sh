kubectl get deployment pricing -o json | jq '.spec.replicas = 0' | kubectl replace -f -
