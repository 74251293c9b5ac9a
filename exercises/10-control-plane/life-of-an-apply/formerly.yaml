tasks:
  cleaners: inject-faults
  curtain: ready
