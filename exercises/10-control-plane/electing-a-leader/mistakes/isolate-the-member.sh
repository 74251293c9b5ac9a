# catches: ignored-pre-vote
# message: no-pre-vote
disconnect control-plane-2
sleep 4
reconnect control-plane-2
