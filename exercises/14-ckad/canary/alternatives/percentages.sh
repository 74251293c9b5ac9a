sed '/^---/,$d; s/name: kiosk /name: kiosk-evening /; s/morning/evening/g; s/replicas: 8/replicas: 2/' scene/kiosk.yaml > evening.yaml
sed -i 's/replicas: 8/replicas: 6/; s/maxSurge: 0/maxSurge: 10%/; s/50%/10%/' scene/kiosk.yaml
kubectl apply -f scene/kiosk.yaml
sleep 10
kubectl apply -f evening.yaml
