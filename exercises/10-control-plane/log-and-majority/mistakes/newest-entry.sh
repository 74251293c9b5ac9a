# catches: safe
# message: safe.7
answer safe 7
