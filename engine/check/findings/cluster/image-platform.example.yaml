# No example: This finding needs a registry.
# Tested in: engine/check/rules/images/image-findings.nightly.test.ts
