# No example: This fault affects only Pods that are deleted while it lasts, and the scenario deletes none.
# Inject it in a Check that has a step which deletes a Pod.
# Tested in: engine/check/rules/scenarios/run.nightly.test.ts
