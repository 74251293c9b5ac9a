ids: [cka/observatory]
tasks:
  comets: errors
  dome: previous
