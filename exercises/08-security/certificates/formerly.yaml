tasks:
  stranger: review-csr
  ben: expiry
  dana: kubeconfig
