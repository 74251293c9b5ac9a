apiVersion: coast.example/v1
kind: Lamp
metadata: { name: north }
spec:
  colour: white
  rhythm: { flashes: 1, everySeconds: 5 }
