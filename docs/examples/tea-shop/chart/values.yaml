web:
  image: registry.example/tea-shop/web:1.4
  replicas: 2

db:
  image: postgres:17.2
  password: change-me
  storage: 1Gi

ingress:
  enabled: false
  host: tea-shop.example

# Lets Prometheus collect the metrics of the web servers.
metrics:
  enabled: false
  port: 9090
