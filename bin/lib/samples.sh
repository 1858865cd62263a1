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
  if running server >/dev/null; then
    sample_urls=http://127.0.0.1:$(cat "$run/server.port")
    sample_passwords=$(cat "$run/server.data")/admin-password
  elif running member-1 >/dev/null || running member-2 >/dev/null || running member-3 >/dev/null; then
    sample_urls=$member_urls
    sample_passwords=$member_passwords
  else
    fail "no server runs; 'bin/roster start' in another terminal starts one"
  fi
  sample_urls=$(option_of url "$sample_urls" "$@")
  sample_authority=$(option_of ca-file '' "$@")
  if "$demo"; then start_demo "$@"; else start_samples "$@"; fi
  watch_started
}

start_samples() {
  for sample in inventory orders; do refuse_if_running "$sample"; done
  build_samples
  # A token for the samples, and the configuration that they read, unless it is there already.
  calls prepare-samples "$sample_urls" "$sample_passwords" "$state/samples-token" config-samples/configuration "$@"
  end_on_signals
  for sample in inventory orders; do start_behind "$sample" exec_sample "$sample"; done
  say 'starting both samples; Ctrl-C stops them; config-samples/README.md says what to try'
}

start_demo() {
  for sample in $demo_processes; do refuse_if_running "$sample"; done
  build_demo
  calls prepare-demo "$sample_urls" "$sample_passwords" "$state/demo" config-samples/demo/items "$@"
  end_on_signals
  for sample in $demo_processes; do start_behind "$sample" exec_demo "$sample"; done
  say 'starting orders and inventory in staging and production; Ctrl-C stops them'
  say "after a minute of traffic, set max-items to 0 at ${sample_urls%%,*}/console/ns/production/configs/orders"
  say 'then find the outage on the home page, and undo it; config-samples/README.md has more to break'
}

# exec_demo APPLICATION-NAMESPACE. Its own home keeps its last good copies apart from those of real applications.
exec_demo() {
  connect_sample "demo/$1.token"
  exec "$jdk/bin/java" "-Droster.launched=$1" "-Duser.home=$root/$state/demo" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -jar config-samples/demo/target/demo-sample.jar "--spring.application.name=${1%-*}" "--roster.client.namespace=${1#*-}"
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
