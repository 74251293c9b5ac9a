# catches: pricing
# message: wrong-variable
kubectl set env deployment pricing CURRENCY-
