kubectl api-resources --api-group=coast.example --no-headers | awk '{print $NF}' > kinds.txt
kubectl explain lamp.spec --recursive
kubectl apply -f - <<YAML
apiVersion: coast.example/v1
kind: Lamp
metadata: { name: south }
spec:
  colour: red
  rhythm: { flashes: 3, everySeconds: 12 }
YAML
kubectl patch lamp north --type=merge -p '{"spec":{"rhythm":{"flashes":2}}}'
