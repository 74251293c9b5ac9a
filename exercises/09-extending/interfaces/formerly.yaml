tasks:
  house-1: fix-node-1
  house-2: fix-node-2
  house-3: fix-node-3
