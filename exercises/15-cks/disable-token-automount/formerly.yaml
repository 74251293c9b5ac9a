ids: [cks/lost-umbrella]
tasks:
  kiosk: no-token
  later: default-account
  board: keep-token
