# shellcheck shell=sh
# Starts the commands of registry-cli quickly. Read by the launchers of the clone, the packages and the command line's archive.
# Its variables have a prefix, because 'roster run' passes the environment on.

# is_client_command NAME: whether it needs none of the server's classes.
is_client_command() {
  case $1 in
    config | service | flag | key | change | rollout | activity | login | logout | context | completion | run | mcp) ;;
    app | access | account | secrets | apply | export | members | cluster | ready | take-over) ;;
    *) return 1 ;;
  esac
}

# exec_client JAVA CLASS_PATH ARGUMENT…: becomes the JVM. The class path is one jar, or FOLDER/*.
exec_client() {
  roster_java=$1
  roster_classes=$2
  shift 2
  [ "${1-}" != run ] || save_environment 2>/dev/null || true
  roster_terminal=false
  [ ! -t 1 ] || roster_terminal=true
  set -- "-Droster.terminal=$roster_terminal" -cp "$roster_classes" dev.roster.cli.RosterCli "$@"

  roster_options="${JDK_JAVA_OPTIONS-} ${JAVA_TOOL_OPTIONS-} ${_JAVA_OPTIONS-}"
  case $roster_options in
    *-XX:+Use*GC*) ;;
    *) set -- -XX:+UseSerialGC "$@" ;;
  esac
  roster_archive=''
  case $roster_options in
    *-Xshare* | *-XX:SharedArchiveFile* | *-XX:AOT*) ;;
    *) find_class_archive 2>/dev/null || true ;;
  esac
  if [ -f "$roster_archive" ]; then
    # Without the check, a damaged file would crash the JVM.
    set -- "-XX:SharedArchiveFile=$roster_archive" -XX:+VerifySharedSpaces "$@"
  else
    require_java_17
    # Detached, so that nobody waits for it or for a pipe that it holds.
    [ -z "$roster_archive" ] || (
      exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
      make_class_archive &
    )
  fi
  # The JVM prints to standard output unless told otherwise.
  exec "$roster_java" -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+DisplayVMOutputToStderr \
    -Xlog:disable '-Xlog:all=warning,cds*=off:stderr' "$@"
}

# dash drops variables such as a.b, and the launchers' own may replace others in lower case. 'roster run' puts them back.
save_environment() {
  roster_saved=$(tr '\n\000' '\000\n' <"/proc/$$/environ" | LC_ALL=C sed '/^[A-Z_][A-Z0-9_]*=/d' | base64)
  # Linux starts no program with a longer one.
  [ "${#roster_saved}" -gt 131000 ] || export ROSTER_CLI_INHERITED="$roster_saved"
}

# -fullversion starts no JVM.
require_java_17() {
  case $("$roster_java" -fullversion 2>&1 </dev/null) in
    *'version "'[1-9][!0-9]* | *'version "1'[0-6][!0-9]*)
      echo "roster: $roster_java is older than Java 17; set JAVA_HOME to a newer one" >&2
      exit 1
      ;;
  esac
}

# Sets roster_archive to the place of the class-data archive for this Java and these jars. It holds code, so the folder has to
# be the user's own, also under sudo. Every sh has 'test -O', though POSIX does not.
# shellcheck disable=SC3067
find_class_archive() {
  roster_cache=${ROSTER_CLI_CACHE:-${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}/roster}
  case $roster_cache in
    [!/]* | /roster | *:*) return 1 ;;
  esac
  roster_cache=$roster_cache/class-data
  roster_parent=$roster_cache
  while [ ! -e "${roster_parent:-/}" ]; do roster_parent=${roster_parent%/*}; done
  [ -O "$roster_parent" ] || return 1
  [ -d "$roster_cache" ] || (umask 077 && mkdir -p "$roster_cache") || return 1
  # The jars of all builds have the same modification time, so their status change time tells them apart.
  set -- "$roster_java" "${roster_classes%/\*}"
  roster_key=$({ stat -L -c '%n %s %Z' "$@" || stat -L -f '%N %z %c' "$@"; } | cksum)
  case $roster_key in
    '' | *' 0') return 1 ;;
  esac
  roster_archive=$roster_cache/${roster_key%% *}/classes.jsa
}

# The call that creates the archive's folder fills it. One that was killed or has failed is repeated after an hour.
make_class_archive() {
  umask 077
  unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS
  set -- "${roster_archive%/*}"
  [ -z "$(find "$1" -prune -mmin +60)" ] || rm -rf "$1"
  mkdir "$1" && cd "$1" || exit
  # The newest five stay. Their names are numbers.
  # shellcheck disable=SC2012
  ls -t .. | sed '/[^0-9]/d' | sed 1,5d | while read -r roster_key; do rm -rf "../${roster_key:?}"; done
  set -- nice "$roster_java" -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$roster_classes"
  # Java 17 can crash while it archives lambdas of picocli's interfaces, which are compiled for Java 5.
  # Java 24 and newer also link the archived classes; older ones ignore that option.
  "$@" -XX:DumpLoadedClassList=loaded.txt dev.roster.cli.Training >log 2>&1 &&
    sed '/^@lambda-proxy.*picocli/d' loaded.txt >classes.txt &&
    "$@" -Xshare:dump -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+AOTClassLinking \
      -XX:SharedClassListFile=classes.txt -XX:SharedArchiveFile=classes.part >>log 2>&1 &&
    mv classes.part classes.jsa
}
