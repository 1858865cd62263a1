# shellcheck shell=sh
# Builds what is to be run, when it has to be. Read by bin/roster.

server_sources='pom.xml registry-api registry-client registry-cli admin-ui registry-server'
sample_sources="$server_sources registry-client-starter registry-test config-samples"

# lock_build: waits until no other launcher builds in this clone. The kernel holds the lock on descriptor 9, so it ends with
# the last process that has it: a launcher that is killed leaves none behind, and its Maven keeps it while it runs.
lock_build() {
  mkdir -p "$state"
  exec 9<"$state"
  if build_is_locked; then
    say 'waiting for another bin/roster to finish its build'
    while build_is_locked; do sleep 1; done
  fi
}

unlock_build() {
  exec 9<&-
}

# Takes the lock if it is free. macOS has no flock, but Perl. Without either, or on a file system without locks, builds
# go on unlocked.
build_is_locked() {
  lock_code=0
  if command -v flock >/dev/null 2>&1; then
    flock -n 9 2>/dev/null || lock_code=$?
  else
    perl -e 'open(my $lock, "<&=9"); exit(!flock($lock, 6) && $!{EWOULDBLOCK} ? 1 : 0)' 2>/dev/null || lock_code=$?
  fi
  [ "$lock_code" -eq 1 ]
}

# changed_since STAMP FOLDER…: whether anything that ends up in a jar is newer than the stamp. A removed file shows in its
# folder's time.
changed_since() {
  stamp=$1
  shift
  [ -f "$stamp" ] || return 0
  [ -n "$(find "$@" \( -name target -o -name node_modules \) -prune -o \
    \( -path '*/src/main' -o -path '*/src/main/*' -o -name pom.xml -o -name jvm.options \) \
    -newer "$stamp" -print | head -n 1)" ]
}

# build NAME MODULES JAR SOURCES: runs Maven unless the jar is there and newer than the sources. The stamp is taken before
# the build starts, so that what is saved meanwhile is built next time. The jar's own time says nothing: it is fixed, to
# make builds reproducible.
build() {
  stamp_file=$state/built-$1
  # The sources are a list of plain names.
  # shellcheck disable=SC2086
  if [ -f "$3" ] && ! changed_since "$stamp_file" $4; then
    return 0
  fi
  : >"$stamp_file.started"
  maven "$1" "$2" -pl "$2" -am package
  mv "$stamp_file.started" "$stamp_file"
}

# maven NAME WHAT ARGUMENT…: runs Maven without tests and checks, and says how far it is. Ends the script if it fails.
maven() {
  say "building $2 with the JDK at $jdk (the first time Maven also fetches libraries: some minutes)"
  build_log=$root/$state/build-$1.log
  shift 2
  # JVM options in the environment are meant for the server.
  JAVA_HOME=$jdk env -u JDK_JAVA_OPTIONS -u JAVA_TOOL_OPTIONS ./mvnw -B -ntp -Dquick "$@" >"$build_log" 2>&1 &
  build_pid=$!
  trap 'kill "$build_pid" 2>/dev/null; exit 130' INT
  trap 'kill "$build_pid" 2>/dev/null; exit 143' TERM HUP
  build_began=$(date +%s)
  show_progress "$build_pid" "$build_log" 9<&- &
  progress_pid=$!
  build_code=0
  wait "$build_pid" || build_code=$?
  # What it would say next is over; a shell tells of its end otherwise.
  { kill "$progress_pid" && wait "$progress_pid"; } 2>/dev/null || true
  trap - INT TERM HUP
  if [ "$build_code" -ne 0 ]; then
    grep -F '[ERROR]' "$build_log" | head -n 12 >&2 || true
    fail "the build has failed (exit code $build_code); its output is in $build_log"
  fi
  say "built in $(($(date +%s) - build_began)) s"
}

# show_progress PID LOG: a line for every module that Maven begins, and one in every 15 s when it says nothing. It runs beside the script,
# which waits for the build itself.
show_progress() {
  progress_seconds=0
  progress_shown=''
  while [ -n "$(command_of "$1")" ]; do
    # It may outlive the script for a moment, and must not keep open what that wrote to.
    sleep 1 >/dev/null 2>&1
    progress_seconds=$((progress_seconds + 1))
    progress_module=$(sed -n 's/^\[INFO\] Building \(.*\) [0-9][^ ]*  *\[\([0-9]*\/[0-9]*\)\]$/[\2] \1/p' "$2" | tail -n 1)
    if [ "$progress_module" != "$progress_shown" ]; then
      progress_shown=$progress_module
      say "  $progress_shown"
    elif [ $((progress_seconds % 15)) -eq 0 ]; then
      say "  still building ($progress_seconds s)"
    fi
  done
}

# build_server: builds the server, and assembles its distribution in .roster/server.
build_server() {
  find_jdk
  packed_jar=registry-server/target/registry-server-$(project_version)-exec.jar
  lock_build
  build server registry-server "$packed_jar" "$server_sources"
  server_home=$root/$state/server
  server_jar=$server_home/${packed_jar##*/}
  if [ ! -f "$server_jar" ] || [ ! -f "$server_home/assembled" ] ||
    [ -n "$(find "$state/built-server" -newer "$server_home/assembled")" ]; then
    rm -rf "$server_home"
    (exec_tool -jar "$packed_jar" assemble "$server_home")
    : >"$server_home/assembled"
  fi
  unlock_build
}

# optimize_server OPTION…: adds Spring AOT or an AOT cache to the distribution. Without them it only starts more slowly.
optimize_server() {
  lock_build
  (exec_tool -jar "$server_jar" optimize "$@") 2>"$state/optimize.log" ||
    say "the server will start more slowly: see $state/optimize.log"
  unlock_build
}

build_samples() {
  find_jdk
  lock_build
  build samples config-samples/inventory,config-samples/orders \
    "config-samples/orders/target/orders-sample-$(project_version)-exec.jar" "$sample_sources"
  unlock_build
}

build_demo() {
  find_jdk
  lock_build
  build demo config-samples/demo config-samples/demo/target/demo-sample.jar "$sample_sources"
  unlock_build
}
