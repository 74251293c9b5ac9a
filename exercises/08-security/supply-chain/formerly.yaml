tasks:
  guide: sbom
  sealed: require-digests
  intruder: quarantine
  workshop: sandbox
