tasks:
  octopus: add-label
  shark: write-manifest
  open-sea: create-pod
