# shellcheck shell=sh
# One server. Read by bin/roster.

# exec_server NAME OPTION…: becomes the server's JVM, so that signals reach it and its exit code is the script's.
exec_server() {
  launched=-Droster.launched=$1
  shift
  exec_distribution "$launched" -jar "$server_jar" "$@"
}

exec_distribution() {
  exec "$jdk/bin/java" "@$server_home/jvm.options" "-XX:Flags=$server_home/jvm.flags" "$@"
}

check_options() {
  for argument in "$@"; do
    case $argument in
      --?*=*) ;;
      *) usage_error "a property of the server looks like --name=value, not '$argument'" ;;
    esac
  done
}

# option_of NAME DEFAULT ARGUMENT…: the value of --NAME=value among the arguments, or the default.
option_of() {
  option=$1
  value=$2
  shift 2
  for argument in "$@"; do
    case $argument in
      "--$option="*) value=${argument#*=} ;;
    esac
  done
  printf '%s\n' "$value"
}

server_start() {
  check_options "$@"
  refuse_if_running server
  # A property that is given twice would become a list.
  case " $*" in
    *' --roster.data-dir='*) ;;
    *) set -- "--roster.data-dir=$data" "$@" ;;
  esac
  build_server
  remember server "$$"
  # For 'samples', which is started later and has to find this server.
  option_of server.port 7400 "$@" >"$run/server.port"
  option_of roster.data-dir "$data" "$@" >"$run/server.data"
  exec_server server "$@"
}
