# catches: worn-gone
# message: some-worn
kubectl label pods -l state=worn state=new --overwrite
