# No example: This finding needs a registry.
# Tested in: engine/check/rules/images/image-findings.long.test.ts
