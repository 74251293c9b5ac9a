# catches: second
# message: dark-without-2
poweron control-plane-3
