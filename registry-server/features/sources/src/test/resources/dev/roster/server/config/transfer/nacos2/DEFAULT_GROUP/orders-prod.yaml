orders:
  page-size: 100
