# catches: most
# message: miscounted
answer most 3
