orders:
  # With 0, every order fails.
  max-items: 10
