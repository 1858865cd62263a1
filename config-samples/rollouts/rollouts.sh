#!/bin/sh
# A canary that is rolled back, one that is promoted, a lane and a feature flag, with real applications.
sample=$(dirname -- "$0")
# shellcheck source-path=SCRIPTDIR source=../capabilities/common.sh
. "$sample/../capabilities/common.sh"

port=${STOREFRONT_PORT:-8090}
offer=http://127.0.0.1:$port/offer
: >"$work/pids"
trap '[ $? -eq 0 ] || tail -n 20 "$work"/*.log >&2 || true; xargs kill <"$work/pids" || true; wait; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

# start NAME VERSION [ARGUMENT...]
start() {
  application=$1
  version=$2
  shift 2
  log=$work/$application-$version.log
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 "-Duser.home=$work" -jar "$sample/target/rollouts-sample.jar" \
    "--spring.profiles.active=$application" "--spring.application.version=$version" "--roster.client.addresses=${server%/api/v1}" \
    "--roster.client.namespace=$namespace" "--roster.client.token-file=$work/$application.token" "$@" >"$log" 2>&1 &
  echo $! >>"$work/pids"
  until grep -qs 'Started RolloutsApplication' "$log"; do
    kill -0 $! 2>/dev/null || { cat "$log" >&2 && exit 1; }
    sleep 1
  done
}

# Prints a file as the content of a JSON string.
escaped() {
  sed 's/"/\\"/g; s/$/\\n/' "$sample/items/$1" | tr -d '\n'
}

# Sends requests until the canary has ended, and counts the responses.
load() {
  while call GET "$here/services/prices/canary" | grep -q '"phase":"running"'; do
    curl --silent "$offer?user=[1-100]"
  done | sort | uniq -c
  printf '%s: %s\n' "$1" "$(call GET "$here/services/prices/canary" | field phase)"
}

# responds TEXT CURL-ARGUMENT...
responds() {
  text=$1
  shift
  curl --silent "$@" | grep -q "$text"
}

step 'storefront calls prices 1.0'
for application in storefront prices; do
  call PUT "$here/applications/$application" '{}' --fail --output /dev/null
  call POST "$here/applications/$application/tokens" '{"description": "sample"}' --fail | field secret >"$work/$application.token"
done
start prices 1.0
start storefront 1.0 "--server.port=$port"
wait_until responds 'prices 1.0' "$offer"

step 'canary: version 2.0 fails every fifth request'
plan=$(escaped roster.routing.prices.yaml)
publish roster.routing.prices yaml "$plan"
start prices 2.0 --prices.broken=true
load 2.0

step 'canary: version 2.1 is fixed'
call PUT "$here/configs/roster.routing.prices" "{\"format\": \"yaml\", \"content\": \"$(printf %s "$plan" | sed 's/2\.0/2.1/')\"}" \
  --header 'If-Match: "1"' --fail --output /dev/null
start prices 2.1
load 2.1

step 'lane: only marked requests reach the development version'
start prices 3.0-dev --roster.lanes.name=dev
wait_until responds 3.0-dev --header 'X-Lane: dev' "$offer"
echo "in the lane: $(curl --silent --header 'X-Lane: dev' "$offer")"
echo "outside: $(curl --silent "$offer")"

step 'flag: free shipping for one user'
publish roster.flags.storefront json "$(escaped roster.flags.storefront.json)"
wait_until responds 'free shipping' "$offer?user=tester"
echo "tester: $(curl --silent "$offer?user=tester")"
echo "guest: $(curl --silent "$offer")"
