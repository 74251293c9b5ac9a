kubectl create ingress shop -n shop --class=generic --rule='shop.example/products*=products:web'
kubectl patch ingress checkout -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"},{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"checkout"}]'
