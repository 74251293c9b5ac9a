# catches: pair
# says: try-it
answer pair 1
