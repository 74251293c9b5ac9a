kubectl set selector service news app=news
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bakery.example -addext subjectAltName=DNS:bakery.example -keyout bakery.key -out bakery.crt
kubectl create secret tls bakery --cert=bakery.crt --key=bakery.key
kubectl patch ingress bakery --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
kubectl create ingress orders --class=generic --rule='bakery.example/orders*=orders:80,tls=bakery'
kubectl create ingress other-hosts --class=generic --rule='/*=lost:80'
