# catches: sealed
# message: wrong-certificate
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=letters.example -addext subjectAltName=DNS:letters.example -keyout wax.key -out wax.crt
kubectl create secret tls wax --cert=wax.crt --key=wax.key
kubectl patch ingress letters -n post --type=merge -p '{"spec":{"tls":[{"hosts":["letters.example"],"secretName":"wax"}]}}'
