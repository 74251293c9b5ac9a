ids: [cka/back-from-repair]
tasks:
  joined: join
  rack: label
  watchman: static-pod
