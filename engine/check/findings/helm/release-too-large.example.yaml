# No example: This finding needs a chart of about a megabyte.
# Tested in: engine/check/rules/charts/chart-findings.long.test.ts
