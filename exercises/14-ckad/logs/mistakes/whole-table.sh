# catches: heavy
# message: not-that
kubectl top pods -n station > heavy.txt
