# Every application reads this item.
shop:
  # With an unknown currency code, such as EURO, every order fails.
  currency: EUR
