ids: [cks/cider-press]
tasks:
  closed: default-deny
  press: exception
