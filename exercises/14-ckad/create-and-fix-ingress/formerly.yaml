ids: [ckad/ingress]
tasks:
  penguins: create
  tickets: fix
