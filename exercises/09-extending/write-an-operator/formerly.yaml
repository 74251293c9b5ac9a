tasks:
  opens: scale
  closes: cleanup
  tells: status
