tasks:
  envelope: outer-address
  paper: mtu
  carla: repair-node-3
  dora: repair-node-4
