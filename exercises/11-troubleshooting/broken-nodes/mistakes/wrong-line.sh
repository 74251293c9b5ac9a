# catches: complaint
# message: read-again
ssh node-3 journalctl -u kubelet -n 5
answer complaint status=1/FAILURE
