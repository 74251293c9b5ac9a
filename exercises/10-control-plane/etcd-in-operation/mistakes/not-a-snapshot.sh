# catches: copy
# message: no-copy
ssh control-plane 'echo backup > /var/lib/etcd/tonight.db'
