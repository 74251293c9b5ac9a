# catches: who
# says: look-closer
answer who kubernetes-admin
