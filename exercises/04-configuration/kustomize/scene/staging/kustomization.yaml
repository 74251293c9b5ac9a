resources:
- ../base
namePrefix: staging-
labels:
- pairs:
    env: staging
  includeSelectors: true
