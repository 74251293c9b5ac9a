# No example: The cluster of a scenario has no cloud instance, so this scenario is always skipped.
# Inject the fault in a Check whose spec.cluster has cloud instances.
# Tested in: engine/check/rules/scenarios/run.nightly.test.ts
