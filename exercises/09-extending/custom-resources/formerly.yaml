tasks:
  address: recipient
