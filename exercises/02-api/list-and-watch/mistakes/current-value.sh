# catches: highest-value
# message: not-highest
answer highest-value 3
