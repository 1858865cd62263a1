codes:
  on: yes
  octal: 010
  day: 2026-01-02
  none: []
  empty: {}
