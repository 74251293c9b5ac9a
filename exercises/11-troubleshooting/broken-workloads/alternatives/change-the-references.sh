kubectl create serviceaccount flutist
kubectl delete replicaset -l app=flute
kubectl get deployment horn -o yaml | sed 's/node-3/node-1/' | kubectl replace -f -
kubectl get deployment harp -o yaml | sed 's/key: key/key: Key/' | kubectl replace -f -
kubectl create service clusterip conductor --tcp=80:80
kubectl set env deployment viola PITCH=442
kubectl patch deployment cello --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":80}}}]'
