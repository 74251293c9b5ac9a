# catches: certificate
# message: wrong-certificate
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=www.bakery.example -keyout bakery.key -out bakery.crt
kubectl create secret tls bakery --cert=bakery.crt --key=bakery.key
kubectl patch ingress bakery -p '{"spec": {"tls": [{"hosts": ["bakery.example"], "secretName": "bakery"}]}}'
