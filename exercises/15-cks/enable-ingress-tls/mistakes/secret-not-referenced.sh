# catches: secret
# message: secret-unused
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=portal.example -addext subjectAltName=DNS:portal.example -keyout portal-tls.key -out portal-tls.crt
kubectl create secret tls portal-tls -n customers --cert=portal-tls.crt --key=portal-tls.key
