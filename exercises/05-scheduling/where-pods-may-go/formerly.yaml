tasks:
  paintings: label-node
  dinosaur: cpu-request
  vault: taint-node
  guard: tolerate-taint
