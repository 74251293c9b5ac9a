ids: [ckad/probes]
tasks:
  hot: start
  customers: readiness
  fire: liveness
