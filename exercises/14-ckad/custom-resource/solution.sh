kubectl api-resources --api-group=coast.example --no-headers | awk '{print $NF}' > kinds.txt
kubectl get lamp north -o yaml | sed 's/north/south/; s/white/red/; s/flashes: 1/flashes: 3/; s/everySeconds: 5/everySeconds: 12/; /uid\|resourceVersion/d' | kubectl create -f -
kubectl patch lamp north --type=merge -p '{"spec":{"rhythm":{"flashes":2}}}'
