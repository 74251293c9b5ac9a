# catches: north
# message: other-north
kubectl patch lamp north --type=json -p '[{"op":"replace","path":"/spec/rhythm","value":{"flashes":2}}]'
