ids: [ckad/logs]
tasks:
  why: error-line
  back: rollback
  heavy: top-pod
