# No example: The cluster of a scenario has no control plane component, so this scenario is always skipped.
# Inject the fault in a Check whose spec.cluster has control plane components.
# Tested in: engine/check/rules/scenarios/run.nightly.test.ts
