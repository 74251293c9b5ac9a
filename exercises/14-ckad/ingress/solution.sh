kubectl create ingress zoo -n zoo --class=generic --rule='zoo.example/penguins*=penguins:web'
kubectl patch ingress tickets -n zoo --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"},{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"tickets"}]'
