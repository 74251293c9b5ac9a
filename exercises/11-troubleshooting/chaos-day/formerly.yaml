tasks:
  most: availability-80
  nearly-all: availability-95
  all: availability-98
