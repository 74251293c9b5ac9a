tasks:
  counter: dedicated-account
  default: revoke-default
  sweeper: no-token
  inspector: short-lived-token
