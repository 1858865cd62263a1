#!/bin/sh
# life-of-a-deb.sh DEB FOLDER PORT: installs, upgrades, removes and purges it in a scratch root, which shows this machine's files and
# keeps all changes in memory. To be run in namespaces of its own for mounts and processes. systemctl is played by a script.
set -eu

deb=$1
port=$3
mount -t tmpfs tmpfs "$2"
cd "$2"
mkdir upper work root
mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work overlay root
mount -t proc proc root/proc
mount -t tmpfs tmpfs root/run
mount -t tmpfs tmpfs root/dev
mknod -m 666 root/dev/null c 1 3
mknod -m 666 root/dev/random c 1 8
mknod -m 666 root/dev/urandom c 1 9
mkdir -p root/run/systemd/system
rm -f root/usr/bin/systemctl root/usr/sbin/policy-rc.d
cat >root/usr/bin/systemctl <<'SCRIPT'
#!/bin/sh
echo "$*" >>/run/calls
case $* in *is-active*) [ -e "/run/$3" ] ;; esac
SCRIPT
chmod +x root/usr/bin/systemctl

inside() { chroot root "$@"; }
expect() { "$@" || { echo "not so: $*" && cat member.log root/run/calls && exit 1; }; }
answers() { curl -fsS --noproxy '*' -o /dev/null "http://127.0.0.1:$port$1"; }
has() { [ "$(inside stat -c '%U:%G %a' "$1")" = "$2" ]; }
was_not_called() { ! grep -qE "$1" root/run/calls; }

cp "$deb" root/run/first.deb
dpkg-deb --raw-extract "$deb" next
sed -i 's/^Version: .*/&+1/' next/DEBIAN/control
dpkg-deb -Znone --build next root/run/next.deb >/dev/null

inside dpkg --install /run/first.deb
expect has /var/lib/roster 'roster:roster 700'
expect has /var/lib/roster-agent 'roster-agent:roster-agent 700'
expect has /etc/roster/roster.yaml 'root:roster 640'

echo "server.port: $port" >>root/etc/roster/roster.yaml
inside roster master-key /etc/roster/master-key >/dev/null
JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 chroot --userspec=roster:roster root roster start >member.log 2>&1 &
member=$!
touch root/run/roster.service
until answers /actuator/health/readiness 2>/dev/null; do
  expect kill -0 "$member"
  sleep 1
done
expect grep -q start-up.aot "root/proc/$member/maps"
inside roster members --url="http://127.0.0.1:$port"

inside dpkg --install /run/next.deb
expect was_not_called 'start|stop|enable'
expect answers /console/sign-in
expect grep -q "$port" root/etc/roster/roster.yaml
expect has /etc/roster/roster.yaml 'root:roster 640'

kill "$member"
wait "$member" || expect [ $? -eq 143 ]
data=$(find root/var/lib/roster -type f -exec md5sum {} + | sort)
inside dpkg --remove roster
expect grep -q 'stop roster.service' root/run/calls
expect [ ! -e root/usr/lib/roster ]
expect [ -f root/etc/roster/roster.yaml ]

inside dpkg --purge roster
expect [ ! -e root/etc/roster/roster.yaml ]
expect [ -f root/etc/roster/master-key ]
expect has /var/lib/roster/raft 'roster:roster 700'
expect [ "$(find root/var/lib/roster -type f -exec md5sum {} + | sort)" = "$data" ]
echo 'all as it should be'
