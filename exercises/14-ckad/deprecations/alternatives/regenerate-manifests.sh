kubectl create ingress museum --class=generic --rule='museum.example/dinosaurs*=dinosaurs:80' --dry-run=client -o yaml > scene/museum.yaml
echo --- >> scene/museum.yaml
kubectl create cronjob dusting --image=busybox:1.36 --schedule='0 6 * * *' --dry-run=client -o yaml -- echo dusted >> scene/museum.yaml
echo --- >> scene/museum.yaml
kubectl autoscale deployment dinosaurs --min=1 --max=4 --cpu=70% --dry-run=client -o yaml >> scene/museum.yaml
kubectl apply -f scene/museum.yaml
