# catches: hopeless
# says: would-win
answer hopeless B
