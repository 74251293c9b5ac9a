# catches: fish
# message: workload-changed
kubectl label pods -n market -l stall=fish fresh=true --overwrite
