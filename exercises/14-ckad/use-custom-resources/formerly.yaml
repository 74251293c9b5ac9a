ids: [ckad/custom-resource]
tasks:
  south: create
  north: update
