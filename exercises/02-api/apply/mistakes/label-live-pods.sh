# catches: robes
# message: not-in-template
sed -i '/replicas: 1/d' scene/choir.yaml
kubectl apply -f scene/choir.yaml
sleep 40
kubectl label pods -l app=choir robe=red
