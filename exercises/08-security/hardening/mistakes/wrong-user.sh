# catches: who-deleted
# message: wrong-user
answer who-deleted kubernetes-admin
