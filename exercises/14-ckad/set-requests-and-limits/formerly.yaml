ids: [ckad/quota]
tasks:
  hive: resources
  guests: defaults
