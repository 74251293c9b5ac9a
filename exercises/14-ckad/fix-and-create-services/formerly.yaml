ids: [ckad/services]
tasks:
  fish: fix
  flowers: node-port
  where: cluster-ip
