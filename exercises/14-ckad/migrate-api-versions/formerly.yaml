ids: [ckad/deprecations]
tasks:
  file: manifest
  way: ingress
  rest: cronjob-and-hpa
