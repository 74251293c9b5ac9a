/** The `--help` of the two executables. envtest passes some flags only if a line of this text starts with them. */

export const ETCD_HELP = `This is kubefold's stand-in for etcd. It has no etcd API. These flags take effect:

  --listen-client-urls URL   Where to answer /health.
  --data-dir DIR             Where to keep the cluster while kube-apiserver is stopped.`

export const API_SERVER_HELP = `This is kubefold's stand-in for kube-apiserver. These flags take effect:

  --etcd-servers URL
  --secure-port N
  --bind-address 127.0.0.1
  --cert-dir DIR
  --tls-cert-file FILE
  --tls-private-key-file FILE
  --client-ca-file FILE
  --token-auth-file FILE
  --service-account-signing-key-file FILE
  --service-account-key-file FILE
  --service-account-issuer URL
  --api-audiences NAME,...
  --authorization-mode RBAC|Node,RBAC|AlwaysAllow
  --enable-admission-plugins NAME,...
  --disable-admission-plugins NAME,...
  --service-cluster-ip-range CIDR

Any other flag of kube-apiserver is named in a warning and ignored.
To turn on controllers and nodes, see \`kubefold envtest --help\`.`
