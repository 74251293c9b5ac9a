kubectl create service clusterip hotel --clusterip=None
kubectl patch statefulset room --type=merge -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
kubectl set image statefulset/room web=nginx:1.28
kubectl scale statefulset room --replicas=3
sleep 20
answer luggage pvc/wardrobe-room-1
