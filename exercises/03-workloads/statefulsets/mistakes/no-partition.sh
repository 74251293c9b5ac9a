# catches: partial-update
# message: updated-too-many
kubectl scale statefulset media --replicas=3
kubectl rollout status statefulset/media
kubectl set image statefulset/media web=nginx:1.28
