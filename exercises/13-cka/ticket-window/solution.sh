kubectl create service nodeport tickets -n circus --tcp=80:5678 --node-port=30123
# allow-mutant value:80 because the DNS records of a headless Service do not depend on its port
kubectl create service clusterip clowns -n circus --clusterip=None --tcp=80
kubectl set selector service clowns -n circus app=clown
