# catches: pair
# message: try-it
answer pair 1
