# catches: partial-update
# message: template-unchanged
kubectl scale statefulset media --replicas=3
kubectl rollout status statefulset/media
kubectl set image pod/media-2 web=nginx:1.28
