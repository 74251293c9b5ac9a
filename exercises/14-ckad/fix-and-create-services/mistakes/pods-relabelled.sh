# catches: fix
# message: workload-changed
kubectl label pods -n shop -l app=cart stable=true --overwrite
