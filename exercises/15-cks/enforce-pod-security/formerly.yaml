ids: [cks/travelling-circus]
tasks:
  rules: enforce
  acrobat: deployment
