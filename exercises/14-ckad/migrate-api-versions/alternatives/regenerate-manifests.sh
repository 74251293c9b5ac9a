kubectl create ingress shop --class=generic --rule='shop.example/catalog*=catalog:80' --dry-run=client -o yaml > scene/legacy.yaml
echo --- >> scene/legacy.yaml
kubectl create cronjob cleanup --image=busybox:1.36 --schedule='0 6 * * *' --dry-run=client -o yaml -- echo cleaned >> scene/legacy.yaml
echo --- >> scene/legacy.yaml
kubectl autoscale deployment catalog --min=1 --max=4 --cpu=70% --dry-run=client -o yaml >> scene/legacy.yaml
kubectl apply -f scene/legacy.yaml
