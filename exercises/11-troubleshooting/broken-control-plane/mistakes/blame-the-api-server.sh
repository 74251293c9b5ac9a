# catches: silence
# message: wrong-file
ssh control-plane 'crictl logs $(crictl ps -aq --name apiserver | head -n 1)'
answer silence /etc/kubernetes/pki/ca.crt
