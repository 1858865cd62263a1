# shellcheck shell=sh
# The packages that applications depend on. Read by bin/roster and build/release.

# Maven adds the modules that these need.
package_modules=roster-bom,registry-client-starter,registry-client-starter-boot3,registry-test,registry-server

# install_packages [--starter] [FOLDER]: into the local repository of Maven, or into a repository in a folder.
install_packages() {
  only_starter=false
  if [ "${1-}" = --starter ]; then
    only_starter=true
    shift
  fi
  case $#:${1-} in
    0:)
      destination="Maven's local repository"
      set -- install
      ;;
    1:[!-]*)
      destination=$(absolute "$caller" "$1")
      { mkdir -p "$destination" 2>/dev/null && [ -w "$destination" ]; } || fail "cannot write into the folder $destination"
      set -- -Dmaven.install.skip "-DaltDeploymentRepository=roster::$(file_url "$destination")" deploy
      ;;
    *) usage_error "install takes --starter, then a folder, or neither, not '$*'" ;;
  esac
  find_jdk
  lock_build
  : >"$state/built-packages.started"
  if "$only_starter"; then
    maven packages "the starter and the server for $destination" -pl roster-bom,registry-client-starter -am "$@"
  else
    maven packages "the packages for $destination" -Ppackages -pl "$package_modules" -am "$@"
  fi
  # The server was built too, so 'start' need not. A stamp that still holds stays: a newer one has the server unpacked again.
  # shellcheck disable=SC2086
  if changed_since "$state/built-server" $server_sources; then
    mv "$state/built-packages.started" "$state/built-server"
  fi
  unlock_build
  say "$destination now has version $(project_version) of these packages, in the group dev.roster:"
  { if "$only_starter"; then grep -v boot3; else cat; fi; } <<'TEXT'
  roster-bom                     the versions of the others
  registry-client-starter        for Spring Boot 4.0 to 4.2
  registry-client-starter-boot3  for Spring Boot 3.5
  registry-client, registry-api  for Java without Spring
  registry-test                  for tests; it starts registry-server, which comes with its modules, registry-cli and admin-ui
TEXT
  case $destination in
    /*) say "a pom finds them with <repository><id>roster</id><url>$(file_url "$destination")</url></repository>" ;;
  esac
}

file_url() {
  printf 'file://%s\n' "$1" | sed 's/%/%25/g; s/ /%20/g; s/&/%26/g'
}
