inventory:
  # Any number is harmless.
  stock: 25
