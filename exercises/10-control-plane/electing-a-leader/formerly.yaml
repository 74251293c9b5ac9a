tasks:
  in-vain: ignored-pre-vote
  handover: transfer
  hopeless: cannot-win
  five: five-members
  four: four-members
