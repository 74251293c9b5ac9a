# catches: chooses-node
# message: not-the-scheduler
answer chooses-node kubelet
