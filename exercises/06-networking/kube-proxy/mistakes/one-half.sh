# catches: probability
# message: wrong-probability
answer probability 0.5
