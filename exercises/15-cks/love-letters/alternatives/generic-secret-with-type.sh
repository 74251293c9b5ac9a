openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=letters.example -addext subjectAltName=DNS:letters.example -keyout wax.key -out wax.crt
kubectl create secret generic wax -n post --type=kubernetes.io/tls --from-file=tls.crt=wax.crt --from-file=tls.key=wax.key
kubectl get ingress letters -n post -o json | jq '.spec.tls = [{"hosts":["letters.example"],"secretName":"wax"}]' | kubectl replace -f -
