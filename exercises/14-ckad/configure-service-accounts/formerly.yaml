ids: [ckad/service-account]
tasks:
  catalogue: choose-account
  cleaner: no-token
  guard: create-account
