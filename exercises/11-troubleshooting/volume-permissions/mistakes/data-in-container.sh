# catches: ledger
# message: not-on-claim
kubectl set env deployment ledger PGDATA=/tmp/pgdata
