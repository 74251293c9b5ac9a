# catches: worn-gone
# message: new-gone
kubectl delete pods -l 'shelf in (maps,stories,verse)'
