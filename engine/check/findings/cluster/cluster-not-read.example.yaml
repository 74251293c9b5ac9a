# No example: This finding needs a cluster that denies a request, or an outdated snapshot.
# Tested in: cli/cluster/context.long.test.ts
