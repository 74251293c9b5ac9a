tasks:
  by-name: headless-service
  third-room: scale-up
  painted: partial-update
  luggage: retained-claim
