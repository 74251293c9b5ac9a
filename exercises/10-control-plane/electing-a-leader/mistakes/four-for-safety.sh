# catches: four
# says: no-safer
answer five 2
answer four 2
