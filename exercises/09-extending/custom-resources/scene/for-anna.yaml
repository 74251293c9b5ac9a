apiVersion: post.example.com/v1
kind: Parcel
metadata:
  name: for-anna
spec:
  to: Anna
  grams: 800
