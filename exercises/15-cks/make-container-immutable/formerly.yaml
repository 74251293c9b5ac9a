ids: [cks/ice-sculpture]
tasks:
  frozen: read-only
  notes: writable-path
