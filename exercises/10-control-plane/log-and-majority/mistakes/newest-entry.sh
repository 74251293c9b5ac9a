# catches: safe
# says: may-be-lost
answer safe 7
