ids: [cka/bell-tower]
tasks:
  noon: value
  drawing: render
