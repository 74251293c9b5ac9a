kubectl get configmap nest -o json | jq '.data.twigs = "soft"' | kubectl replace -f -
answer most five
answer next 4711
answer gone relist
