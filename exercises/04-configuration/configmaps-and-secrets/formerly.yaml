tasks:
  opens: ready
  who-notices: live-update
