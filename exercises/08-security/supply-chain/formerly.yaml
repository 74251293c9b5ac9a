tasks:
  guide: sbom
  sealed: require-digests
  # These are in other exercises now: see lessons/site/features/progress/moved-tasks.ts.
  intruder: null
  quarantine: null
  workshop: null
  sandbox: null
  mtls: null
