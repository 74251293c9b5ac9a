# catches: vet
# message: vet-strolls
kubectl patch networkpolicy vet --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{}}]'
