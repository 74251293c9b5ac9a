sed 's/^\( *\)- --metric-resolution.*/&\n\1- --kubelet-insecure-tls/' add-ons/metrics-server.yaml | kubectl apply -f -
sleep 60
answer loud pod/inventor
answer heavy attic/collector
kubectl logs pod/boiler -n cellar -p --timestamps | tee boiler.txt
answer key the blue pot
answer homeless pod/grand-piano
