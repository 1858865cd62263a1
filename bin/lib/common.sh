# shellcheck shell=sh
# Messages and the version. Read by bin/roster.

say() {
  printf 'roster: %s\n' "$*"
}

fail() {
  printf 'roster: %s\n' "$*" >&2
  exit 1
}

usage_error() {
  printf "roster: %s; 'bin/roster -h' lists what there is\n" "$*" >&2
  exit 2
}

# nearest WORD: which command of the usage on the input is meant by a misspelt one, if that is at most two letters away.
nearest() {
  awk -v word="$1" '
    # How many letters have to be changed, added or left out.
    function distance(a, b, row, i, j, corner, above) {
      for (j = 0; j <= length(b); j++) row[j] = j
      for (i = 1; i <= length(a); i++) {
        corner = row[0]
        row[0] = i
        for (j = 1; j <= length(b); j++) {
          above = row[j]
          row[j] = corner + (substr(a, i, 1) != substr(b, j, 1))
          if (above + 1 < row[j]) row[j] = above + 1
          if (row[j - 1] + 1 < row[j]) row[j] = row[j - 1] + 1
          corner = above
        }
      }
      return row[length(b)]
    }
    BEGIN { least = 3 }
    /^  [a-z]/ && (away = distance(word, $1)) < least { least = away; found = $1 }
    END { if (found) printf " (did you mean \047%s\047?)", found }'
}

project_version() {
  sed -n 's/^-Drevision=//p' .mvn/maven.config
}
