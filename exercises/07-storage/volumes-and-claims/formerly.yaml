tasks:
  beans: bind-claim
  corner: reuse-volume
  sign: read-file
  roses: retain-volume
