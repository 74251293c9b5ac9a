ids: [cka/new-front-door]
tasks:
  door: gateway
  ways: route
  old-door: delete-ingress
