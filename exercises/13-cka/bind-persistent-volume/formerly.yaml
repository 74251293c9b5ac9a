ids: [cka/photo-album]
tasks:
  album: pod
