# catches: four
# message: four.2
answer five 2
answer four 2
