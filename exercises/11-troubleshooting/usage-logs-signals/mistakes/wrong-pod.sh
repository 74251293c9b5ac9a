# catches: loud
# message: not-them
answer loud pianist
