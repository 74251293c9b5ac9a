ids: [cka/silent-orchestra]
tasks:
  conductor: api-server
  seats: scheduling
