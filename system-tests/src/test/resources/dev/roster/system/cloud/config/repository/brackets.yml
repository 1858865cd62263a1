cors:
  '[/api/v1.0/**]': open
