ids: [ckad/canary]
tasks:
  share: canary
  gently: strategy
