ids: [ckad/network-policy]
tasks:
  ways: allow
  walls: block
  rules: keep-policies
