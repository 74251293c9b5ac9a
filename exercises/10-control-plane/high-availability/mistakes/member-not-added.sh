# catches: without-2
# message: no-writes-without-2
poweron control-plane-3
