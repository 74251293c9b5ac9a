kubectl get configmap worker-config -o json | jq '.data.verbosity = "debug"' | kubectl replace -f -
answer highest-value five
answer resume-version 4711
answer watch-expired relist
