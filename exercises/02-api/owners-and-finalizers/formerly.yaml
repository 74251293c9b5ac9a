tasks:
  plan-gone: delete-deployment
  lamps-burn: keep-pods
  receipt: set-owner
  who-holds: find-finalizer
  cellar-gone: delete-namespace
