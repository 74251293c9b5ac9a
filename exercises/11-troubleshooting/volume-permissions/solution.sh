kubectl logs deploy/queue
# allow-mutant value:999 because any fsGroup works, and the user stays the same
kubectl patch deployment queue -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":999}}}}}'
kubectl logs deploy/signer
# allow-mutant value:1500 because any fsGroup works, and the user stays the same
kubectl patch deployment signer -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":1500}}}}}'
kubectl logs deploy/ledger
kubectl set env deployment ledger PGDATA=/var/lib/postgresql/data/pgdata
kubectl rollout status deployment queue
kubectl rollout status deployment signer
kubectl rollout status deployment ledger
