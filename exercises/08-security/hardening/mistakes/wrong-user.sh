# catches: who
# message: wrong-user
answer who kubernetes-admin
