tasks:
  twice: paid-once
  lost: always-paid
  bank: fix-controller
