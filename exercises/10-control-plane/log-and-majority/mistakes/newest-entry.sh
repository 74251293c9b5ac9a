# catches: safe
# message: may-be-lost
answer safe 7
