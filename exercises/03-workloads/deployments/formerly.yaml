tasks:
  who-did-what: component-order
