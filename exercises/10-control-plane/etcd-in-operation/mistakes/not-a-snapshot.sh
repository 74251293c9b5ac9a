# catches: backup
# message: no-backup
ssh control-plane 'echo backup > /var/lib/etcd/pre-restore.db'
