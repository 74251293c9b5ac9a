# catches: invalid-field
# message: wrong-field
ssh node-3 journalctl -u kubelet -n 5
answer invalid-field status=1/FAILURE
