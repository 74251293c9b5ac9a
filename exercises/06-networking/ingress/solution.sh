kubectl set selector service news app=news
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bakery.example -addext subjectAltName=DNS:bakery.example -keyout bakery.key -out bakery.crt
# allow-mutant value:bakery because the Secret may have any name
kubectl create secret tls bakery --cert=bakery.crt --key=bakery.key
# allow-mutant value:bakery because the rules may be in a second Ingress
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: bakery }
spec:
  ingressClassName: generic
  defaultBackend: { service: { name: lost, port: { number: 80 } } }
  tls:
  - { hosts: [bakery.example], secretName: bakery }
  rules:
  - host: bakery.example
    http:
      paths:
      - { path: /, pathType: Prefix, backend: { service: { name: home, port: { number: 80 } } } }
      - { path: /news, pathType: Prefix, backend: { service: { name: news, port: { number: 80 } } } }
      - { path: /orders, pathType: Prefix, backend: { service: { name: orders, port: { number: 80 } } } }
END
