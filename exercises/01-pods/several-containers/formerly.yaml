tasks:
  kiosk: init-container
  same-desk: shared-volume
  edition: sidecar
