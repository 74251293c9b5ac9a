# catches: room
# message: wrong-limits
kubectl create configmap tides -n bay --from-file=scene/tides.txt
kubectl create secret generic radio -n bay --from-literal=key=keel
kubectl patch deployment board -n bay -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tides","configMap":{"name":"tides"}}],"containers":[{"name":"web","volumeMounts":[{"name":"tides","mountPath":"/etc/tides"}],"env":[{"name":"RADIO_KEY","valueFrom":{"secretKeyRef":{"name":"radio","key":"key"}}}]}]}}}}'
kubectl set resources deployment board -n bay --requests=cpu=100m,memory=128Mi --limits=cpu=100m,memory=128Mi
kubectl rollout status deployment/board -n bay
