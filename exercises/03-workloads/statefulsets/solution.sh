kubectl create service clusterip media --clusterip=None --tcp=80
kubectl scale statefulset media --replicas=3
kubectl rollout status statefulset/media --timeout=60s
kubectl patch statefulset media -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":2}}}}'
kubectl set image statefulset/media web=nginx:1.28
sleep 15
answer retained-claim data-media-1
