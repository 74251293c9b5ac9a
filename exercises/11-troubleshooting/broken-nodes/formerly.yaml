tasks:
  asleep: node-2
  complaint: invalid-field
  misread: node-3
  unplugged: node-4
