# catches: next
# message: next.now
answer next now
