# catches: four-members
# message: four-members.2
answer five-members 2
answer four-members 2
