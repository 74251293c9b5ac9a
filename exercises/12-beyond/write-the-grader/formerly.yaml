tasks:
  silence: no-outage
  studios: min-ready
  arrives: completes
  fair: accepts-good
