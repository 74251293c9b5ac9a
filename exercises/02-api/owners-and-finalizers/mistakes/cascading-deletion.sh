# catches: lamps-burn
# message: pod-deleted
kubectl delete deployment lamps
kubectl run lamps --image=nginx:1.27 --labels=app=lamps
sleep 10
