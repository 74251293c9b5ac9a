# catches: commit-index
# message: commit-index.7
answer commit-index 7
