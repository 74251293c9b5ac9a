# catches: four
# message: no-safer
answer five 2
answer four 2
