tasks:
  shop-answers: fix-shop
  cart-answers: fix-cart
  till: second-service
  its-name: dns-name
