kubectl get configmap worker-config -o json | jq '.data.logLevel = "debug"' | kubectl replace -f -
answer highest-value five
answer resume-version 4711
answer watch-expired relist
