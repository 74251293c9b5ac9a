# catches: who
# message: look-closer
answer who kubernetes-admin
