# catches: lamps-burn
# message: destroyed
kubectl delete deployment lamps
kubectl run lamps --image=nginx:1.27 --labels=app=lamps
sleep 10
