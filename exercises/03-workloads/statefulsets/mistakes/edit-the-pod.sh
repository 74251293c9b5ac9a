# catches: painted
# message: template-unchanged
kubectl scale statefulset room --replicas=3
kubectl rollout status statefulset/room
kubectl set image pod/room-2 web=nginx:1.28
