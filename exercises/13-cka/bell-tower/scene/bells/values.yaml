# The number of bells.
bells: 1
# The hour at which the bells ring.
noon: 13
