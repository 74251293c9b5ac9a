# catches: chance
# message: other-odds
answer chance 0.5
