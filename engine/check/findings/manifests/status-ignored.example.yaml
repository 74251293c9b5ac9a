# kubefold check .
apiVersion: v1
kind: Namespace
metadata: {name: shop, resourceVersion: "812"}
status: {phase: Terminating} # fix:
