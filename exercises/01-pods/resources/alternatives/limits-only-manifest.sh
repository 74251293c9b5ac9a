sed -i "s/memory: 100Mi/memory: 512Mi/; s/requests: { cpu: '4'/limits: { cpu: 250m/" scene/studio.yaml
kubectl replace -f scene/studio.yaml
sleep 30
answer first-to-go deployment/poet
