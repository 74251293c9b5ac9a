# catches: painted
# message: woken
kubectl scale statefulset room --replicas=3
kubectl rollout status statefulset/room
kubectl set image statefulset/room web=nginx:1.28
