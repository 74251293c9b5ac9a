tasks:
  flute: orders
  horn: search
  harp: pricing
  drum: checkout
  viola: reports
  cello: web
  same-players: in-place
