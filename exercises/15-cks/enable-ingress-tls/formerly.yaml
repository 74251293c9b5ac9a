ids: [cks/love-letters]
tasks:
  sealed: https
  key: secret
