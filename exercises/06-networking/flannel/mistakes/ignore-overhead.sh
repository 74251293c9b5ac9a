# catches: paper
# message: too-long
answer paper 1500
