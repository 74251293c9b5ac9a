# catches: cannot-win
# message: cannot-win.B
answer cannot-win B
