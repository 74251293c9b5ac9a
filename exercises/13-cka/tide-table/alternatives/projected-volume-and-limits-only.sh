kubectl create configmap tides -n bay --from-file=scene/tides.txt
kubectl create secret generic radio -n bay --from-literal=key=keel
kubectl patch deployment board -n bay -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tides","projected":{"sources":[{"configMap":{"name":"tides"}}]}}],"containers":[{"name":"web","volumeMounts":[{"name":"tides","mountPath":"/etc/tides"}],"env":[{"name":"RADIO_KEY","valueFrom":{"secretKeyRef":{"name":"radio","key":"key"}}}]}]}}}}'
kubectl set resources deployment board -n bay --limits=cpu=0.1,memory=64Mi
kubectl rollout status deployment/board -n bay
