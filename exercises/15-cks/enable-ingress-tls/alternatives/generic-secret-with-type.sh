openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=portal.example -addext subjectAltName=DNS:portal.example -keyout portal-tls.key -out portal-tls.crt
kubectl create secret generic portal-tls -n customers --type=kubernetes.io/tls --from-file=tls.crt=portal-tls.crt --from-file=tls.key=portal-tls.key
kubectl get ingress portal -n customers -o json | jq '.spec.tls = [{"hosts":["portal.example"],"secretName":"portal-tls"}]' | kubectl replace -f -
