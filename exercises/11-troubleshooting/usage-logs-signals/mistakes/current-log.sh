# catches: previous-log
# message: wrong-log
kubectl logs -n billing invoicer > invoicer.txt
