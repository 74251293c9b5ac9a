# catches: missing-file
# message: wrong-file
ssh control-plane 'crictl logs $(crictl ps -aq --name apiserver | head -n 1)'
answer missing-file /etc/kubernetes/pki/ca.crt
