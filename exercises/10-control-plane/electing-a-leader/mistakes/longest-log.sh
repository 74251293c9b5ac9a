# catches: hopeless
# message: would-win
answer hopeless B
