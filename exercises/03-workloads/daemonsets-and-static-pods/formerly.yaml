tasks:
  every-floor: all-nodes
  new-lamps: update-image
  bell: static-pod
  stolen: delete-mirror-pod
  who: recreated-by
