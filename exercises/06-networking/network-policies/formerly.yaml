tasks:
  way-out: api-egress
