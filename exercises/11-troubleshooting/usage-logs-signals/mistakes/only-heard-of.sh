# catches: loud
# says: not-them
answer loud pianist
