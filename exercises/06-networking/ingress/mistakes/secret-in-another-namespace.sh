# catches: certificate
# message: wrong-certificate
kubectl create namespace safe
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bakery.example -keyout bakery.key -out bakery.crt
kubectl create secret tls bakery -n safe --cert=bakery.crt --key=bakery.key
kubectl patch ingress bakery -p '{"spec": {"tls": [{"hosts": ["bakery.example"], "secretName": "bakery"}]}}'
