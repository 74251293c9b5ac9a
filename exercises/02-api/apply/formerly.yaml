tasks:
  singers: release-replicas
  robes: add-label
  poster: migrate-api
