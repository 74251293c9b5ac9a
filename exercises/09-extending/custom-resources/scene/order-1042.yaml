apiVersion: shipping.example.com/v1
kind: Parcel
metadata:
  name: order-1042
spec:
  to: Anna
  grams: 800
