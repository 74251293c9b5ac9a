# catches: carla
# message: destroyed
kubectl delete pod carla
kubectl run carla --image=nginx:1.27 -l name=carla --overrides='{"spec":{"nodeName":"node-1"}}'
