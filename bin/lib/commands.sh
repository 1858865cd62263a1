# shellcheck shell=sh
# Hands commands over to the server's jar, which parses and checks their arguments. Read by bin/roster.

# absolute BASE PATH
absolute() {
  case $2 in
    /*) printf '%s\n' "$2" ;;
    *) printf '%s\n' "$1/$2" ;;
  esac
}

# credentials_file PATH: relative to the caller. Version 0.1.0 looked in the clone, so a file that is only there still works.
credentials_file() {
  if [ ! -e "$caller/$1" ] && [ -f "$root/$1" ]; then
    say "there is no $1 in $caller; using the one in $root" >&2
    absolute "$root" "$1"
  else
    absolute "$caller" "$1"
  fi
}

# jar_command COMMAND ARGUMENT…: becomes the command's JVM, with the defaults that depend on where the data is.
jar_command() {
  for argument in "$@"; do
    shift
    case $argument in
      --roster.data-dir=?*) argument=--roster.data-dir=$(absolute "$root" "${argument#*=}") ;;
    esac
    set -- "$@" "$argument"
  done
  case $1 in
    restore | force-new-cluster | admin-password | doctor)
      case $* in
        *' --roster.data-dir'*) ;;
        *) set -- "$@" "--roster.data-dir=$(absolute "$root" "$data")" ;;
      esac
      ;;
  esac
  case "$* " in
    *' --password-file'* | *' --token-file'* | *' --roster.data-dir'*) ;;
    'backup '* | 'backups take '* | 'members '* | 'cluster '* | 'config '* | 'secrets '* | 'audit '* | 'access '* | 'app '* | 'render '* | 'apply '* | 'export '*)
      set -- "$@" "--password-file=$(absolute "$root" "$data/admin-password")"
      ;;
  esac
  build_server
  # doctor reads the settings as the server does, in the clone.
  [ "$1" = doctor ] || cd "$caller" || exit 1
  case $1 in
    # These may work through the whole state, or judge the server's JVM by their own.
    backup | backups | restore | force-new-cluster | config | audit | doctor)
      exec_distribution -jar "$server_jar" "$@"
      ;;
    agent)
      case "${JDK_JAVA_OPTIONS-} ${JAVA_TOOL_OPTIONS-}" in
        *-Xm[sx]* | *-XX:MaxRAM*) exec_short -jar "$server_jar" "$@" ;;
        *) exec_short -Xmx384m -jar "$server_jar" "$@" ;;
      esac
      ;;
    *) exec_short -jar "$server_jar" "$@" ;;
  esac
}

# calls COMMAND ARGUMENT…: HTTP without curl, which need not be installed.
calls() {
  (exec_short bin/lib/LauncherCalls.java "$@")
}

certificates() {
  [ $# -ge 2 ] || usage_error 'certificates needs a folder and at least one host'
  find_jdk
  cd "$caller" || exit 1
  exec_short "$root/bin/lib/MemberCertificates.java" "$@"
}
