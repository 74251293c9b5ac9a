tasks:
  periscope: unprivileged
  logbook: read-only-root
  kitchen: non-root-nginx
  hatch: enforce
