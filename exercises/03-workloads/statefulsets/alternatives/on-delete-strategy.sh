kubectl create service clusterip media --clusterip=None
kubectl patch statefulset media --type=merge -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
kubectl set image statefulset/media web=nginx:1.28
kubectl scale statefulset media --replicas=3
sleep 20
answer retained-claim pvc/data-media-1
