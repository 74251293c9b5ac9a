# catches: pair
# message: pair.1
answer pair 1
