ids: [ckad/kustomize]
tasks:
  winter: deployment
