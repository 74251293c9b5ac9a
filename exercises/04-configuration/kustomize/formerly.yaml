tasks:
  city: overlay
  tour: apply
  lions: override-config
