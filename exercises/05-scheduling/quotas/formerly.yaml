tasks:
  cheese: default-requests
  giants: max-limit
  toll: no-load-balancers
