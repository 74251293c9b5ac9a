ids: [cks/secret-recipe]
tasks:
  quiet: remove-variable
  file: mount
