# catches: tolerance
# message: tolerance.1
answer tolerance 1
