# No example: The cluster of a scenario has no cloud provider, so this scenario is always skipped.
# Inject the fault in a Check whose spec.cluster has a cloud provider.
# Tested in: engine/check/rules/scenarios/run.nightly.test.ts
