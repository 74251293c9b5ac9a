ids: [cka/tide-table]
tasks:
  table: configmap
  key: secret
  room: resources
