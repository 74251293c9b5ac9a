ids: [cka/lost-property]
tasks:
  shelf: endpoints
  names: dns
  desk: request
