tasks:
  station: install
  price: change-value
  trial: rollback
