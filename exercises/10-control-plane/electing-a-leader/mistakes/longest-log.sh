# catches: hopeless
# message: hopeless.B
answer hopeless B
