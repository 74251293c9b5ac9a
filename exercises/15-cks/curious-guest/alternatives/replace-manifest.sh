kubectl get deployment room-2 -o json | jq '.spec.replicas = 0' | kubectl replace -f -
