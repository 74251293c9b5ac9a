tasks:
  light: available
  open: uncordoned
