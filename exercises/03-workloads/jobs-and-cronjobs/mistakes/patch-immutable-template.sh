# catches: fix-job
# message: wrong-batch-size
kubectl patch job db-import -p '{"spec":{"template":{"spec":{"containers":[{"name":"import","env":[{"name":"BATCH_SIZE","value":"200"}]}]}}}}'
