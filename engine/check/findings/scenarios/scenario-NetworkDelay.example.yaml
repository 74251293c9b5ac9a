# No example: The scenario's delay is shorter than the shortest timeout of a probe.
# To see an effect, inject the fault in a Check, and give that Check traffic or a longer delay.
# Tested in: engine/check/rules/scenarios/run.nightly.test.ts
