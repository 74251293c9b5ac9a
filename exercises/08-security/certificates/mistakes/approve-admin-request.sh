# catches: review-csr
# message: not-denied
kubectl certificate approve log-collector
