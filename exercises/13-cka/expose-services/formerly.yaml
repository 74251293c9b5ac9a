ids: [cka/ticket-window]
tasks:
  inside: cluster-ip
  outside: node-port
  names: headless
