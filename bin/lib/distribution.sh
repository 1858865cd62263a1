# shellcheck shell=sh
# The packages that operators install. Read by bin/roster.

# make_distribution [FOLDER]: the archive, and the .deb where there is a tool for it.
make_distribution() {
  case $#:${1-} in
    0:) destination=$root/target/packages ;;
    1:[!-]*) destination=$(absolute "$caller" "$1") ;;
    *) usage_error "package takes a folder or nothing, not '$*'" ;;
  esac
  build_server
  set -- archive
  if command -v dpkg-deb >/dev/null 2>&1; then
    set -- archive deb
  else
    say 'there will be no .deb: it needs dpkg-deb'
  fi
  say "packing the server with a run time from the JDK at $jdk"
  exec packaging/make-packages "$jdk" "$packed_jar" "$destination" "$@"
}
