tasks:
  founded: init
  joined: join
  until: expiry
