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
  printf "roster: %s; 'bin/roster -h' lists the commands\n" "$*" >&2
  exit 2
}

project_version() {
  sed -n 's/^-Drevision=//p' .mvn/maven.config
}
