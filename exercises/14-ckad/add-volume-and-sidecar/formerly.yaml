ids: [ckad/sidecar]
tasks:
  kept: volume
  reader: sidecar
