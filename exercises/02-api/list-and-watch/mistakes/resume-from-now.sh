# catches: next
# message: leaves-a-gap
answer next now
