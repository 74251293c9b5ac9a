tasks:
  measured: metrics-server
  share: cpu-request
  helpers: scale-up
  patience: scale-down-window
