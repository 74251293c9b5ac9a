# catches: inside
# message: wrong-backend
kubectl create service clusterip tickets -n circus --tcp=80
kubectl set selector service tickets -n circus app=clown
