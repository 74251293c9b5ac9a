tasks:
  bell: reduce-access
  mia: pod-reader
  caretaker: scale-only
