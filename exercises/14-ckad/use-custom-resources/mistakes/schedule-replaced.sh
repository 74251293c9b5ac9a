# catches: update
# message: wrong-fields
kubectl patch backuppolicy orders --type=json -p '[{"op":"replace","path":"/spec/schedule","value":{"copies":2}}]'
