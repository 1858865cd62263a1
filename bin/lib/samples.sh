# shellcheck shell=sh
# The two sample applications, and the demo. Read by bin/roster.

# samples OPTION…: --demo, and those by which commands reach a server.
samples() {
  demo=false
  for argument in "$@"; do
    shift
    case $argument in
      --demo) demo=true ;;
      --?*=*) set -- "$@" "$argument" ;;
      *) usage_error "samples takes options such as --url=…, not '$argument'" ;;
    esac
  done
  sample_urls=''
  sample_passwords=$data/admin-password
  if running server >/dev/null; then
    sample_urls=http://127.0.0.1:$(cat "$run/server.port")
    sample_passwords=$(cat "$run/server.data")/admin-password
  elif running member-1 >/dev/null || running member-2 >/dev/null || running member-3 >/dev/null; then
    sample_urls=$member_urls
    sample_passwords=$member_passwords
  fi
  sample_authority=$(option_of ca-file "${ROSTER_CLI_CA_FILE-}" "$@")
  sample_authorization=''
  given_urls=$(option_of url "${ROSTER_CLI_URL-}" "$@")
  given_file=$(option_of token-file "$(option_of password-file '' "$@")" "$@")
  given_context=$(option_of context "${ROSTER_CLI_CONTEXT-}" "$@")
  # This script's own server, and an address with a file of credentials, need no build of the command line.
  if [ -n "$given_context" ] || [ "$given_file" = - ] || [ -z "$given_urls$sample_urls" ] ||
    { [ -n "$given_urls${ROSTER_CLI_TOKEN-}" ] && [ -z "$given_file" ]; }; then
    [ -n "$given_urls$given_context" ] || [ -z "$sample_urls" ] || set -- "$@" "--url=$sample_urls"
    ask_command_line "$@"
    set --
  else
    sample_urls=${given_urls:-$sample_urls}
  fi
  [ -z "$sample_authority" ] || sample_authority=$(absolute "$caller" "$sample_authority")
  set -- "$@" ${sample_authority:+"--ca-file=$sample_authority"}
  if "$demo"; then start_demo "$@"; else start_samples "$@"; fi
  watch_started
}

# ask_command_line OPTION…: takes the server and the credentials from where the command line would.
ask_command_line() {
  build_server >&2
  password_file=$(printf '%s\n' "$sample_passwords" | tr , '\n' | while read -r file; do [ ! -f "$file" ] || echo "$file"; done | head -n 1)
  connection=$(
    ROSTER_CLI_ADMIN_PASSWORD_FILE=$(absolute "$root" "${password_file:-$data/admin-password}")
    export ROSTER_CLI_ADMIN_PASSWORD_FILE
    cd "$caller" && exec_short -cp "$server_jar" "$root/bin/lib/LauncherConnection.java" samples "$@"
  ) || exit
  {
    read -r sample_urls
    read -r sample_authority
    read -r sample_authorization
  } <<LINES
$connection
LINES
}

# prepare COMMAND ARGUMENT…: the credentials go by a variable, since other users can read a process's arguments.
prepare() {
  (
    export ROSTER_LAUNCHER_AUTHORIZATION="$sample_authorization"
    calls "$@"
  )
}

start_samples() {
  for sample in inventory orders; do refuse_if_running "$sample"; done
  build_samples
  # A token for the samples, and the configuration that they read, unless it is there already.
  prepare prepare-samples "$sample_urls" "$sample_passwords" "$state/samples-token" config-samples/configuration "$@"
  end_on_signals
  for sample in inventory orders; do start_behind "$sample" exec_sample "$sample"; done
  say 'starting both samples; Ctrl-C stops them; config-samples/README.md says what to try'
}

start_demo() {
  for sample in $demo_processes; do refuse_if_running "$sample"; done
  build_demo
  prepare prepare-demo "$sample_urls" "$sample_passwords" "$state/demo" config-samples/demo/items "$@"
  demo_prefix=$(cat "$state/demo/prefix")
  end_on_signals
  for sample in $demo_processes; do start_behind "$sample" exec_demo "$sample"; done
  say "starting orders and inventory in ${demo_prefix}staging and ${demo_prefix}production; Ctrl-C stops them"
  say "after a minute of traffic, set max-items to 0 at ${sample_urls%%,*}/console/ns/${demo_prefix}production/configs/orders"
  say 'then find the outage on the home page, and undo it; config-samples/README.md has more to break'
}

# exec_demo APPLICATION-NAMESPACE. Its own home keeps its last good copies apart from those of real applications.
exec_demo() {
  connect_sample "demo/$1.token"
  exec "$jdk/bin/java" "-Droster.launched=$1" "-Duser.home=$root/$state/demo" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -jar config-samples/demo/target/demo-sample.jar "--spring.application.name=${1%-*}" "--roster.client.namespace=$demo_prefix${1#*-}"
}

# connect_sample TOKEN-FILE
connect_sample() {
  ROSTER_CLIENT_ADDRESSES=$sample_urls
  ROSTER_CLIENT_TOKENFILE=$root/$state/$1
  export ROSTER_CLIENT_ADDRESSES ROSTER_CLIENT_TOKENFILE
  if [ -n "$sample_authority" ]; then
    ROSTER_CLIENT_SSLBUNDLE=roster
    SPRING_SSL_BUNDLE_PEM_ROSTER_TRUSTSTORE_CERTIFICATE=file:$sample_authority
    export ROSTER_CLIENT_SSLBUNDLE SPRING_SSL_BUNDLE_PEM_ROSTER_TRUSTSTORE_CERTIFICATE
  fi
}

exec_sample() {
  connect_sample samples-token
  exec "$jdk/bin/java" "-Droster.launched=$1" -jar "config-samples/$1/target/$1-sample-$(project_version)-exec.jar"
}
