tasks:
  butler: repair-link
  postman: host-network
