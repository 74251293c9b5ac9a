sed -i "s/memory: 100Mi/memory: 512Mi/; s/requests: { cpu: '4'/limits: { cpu: 250m/" scene/apps.yaml
kubectl replace -f scene/apps.yaml
sleep 30
answer evicted-first deployment/docs
