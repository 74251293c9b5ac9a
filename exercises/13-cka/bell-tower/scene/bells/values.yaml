# How many hang in the tower.
bells: 1
# The hour at which they ring.
noon: 13
