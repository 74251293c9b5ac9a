ids: [ckad/settings]
tasks:
  recipe: configmap
  yeast: secret
  careful: security-context
