# catches: key
# message: secret-unused
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=letters.example -addext subjectAltName=DNS:letters.example -keyout wax.key -out wax.crt
kubectl create secret tls wax -n post --cert=wax.crt --key=wax.key
