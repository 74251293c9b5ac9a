kubectl create service nodeport reservations -n booking --tcp=80:5678 --node-port=30123
# allow-mutant value:80 because the DNS records of a headless Service do not depend on its port
kubectl create service clusterip cache-nodes -n booking --clusterip=None --tcp=80
kubectl set selector service cache-nodes -n booking app=cache
