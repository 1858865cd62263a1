#!/bin/sh
# build-images.sh PROJECT JDK FOLDER: builds the project's Dockerfiles with Buildah, which needs no engine. For each image, FOLDER gets
# NAME/root with its files and NAME/image.json with its settings. Run it as root, in a mount namespace of its own.
set -eu

project=$1
jdk=$2
folder=$3

buildah() {
  command buildah --root "$folder/storage" --runroot "$folder/run" --storage-driver overlay "$@"
}

# No registry is asked. This stands in for the JDK's image: this machine's JDK, and the programs that the Dockerfile calls.
make_jdk_image() {
  container=$(buildah from scratch)
  root=$(buildah mount "$container")
  mkdir -p "$root/opt" "$root/etc" "$root/usr/bin" "$root/usr/lib/locale"
  mkdir -m 1777 "$root/tmp"
  ln -s usr/bin "$root/bin"
  cp -RL "$jdk" "$root/opt/jdk"
  cp -RL /usr/lib/locale/C.utf8 "$root/usr/lib/locale"
  echo 'root:x:0:0::/:' >"$root/etc/passwd"
  for program in sh bash awk chmod cp dirname find grep ldd mkdir rm sed sort; do
    cp -L "$(command -v "$program")" "$root/usr/bin/$program"
  done
  find "$root/usr/bin" "$root/opt/jdk/bin" "$root/opt/jdk/lib" -type f \( -name '*.so' -o -perm /100 \) -exec ldd {} + 2>/dev/null |
    sed -n 's/^\(.*=>\)\{0,1\}[[:space:]]*\(\/[^ ]*\) (0x.*/\2/p' | grep -vF -e "$root/" -e "$jdk/" | sort -u | xargs cp -L --parents -t "$root"
  buildah config --env JAVA_HOME=/opt/jdk --env PATH=/opt/jdk/bin:/usr/bin --env LANG=C.UTF-8 "$container"
  buildah commit --quiet --rm "$container" jdk
}

# build NAME DOCKERFILE ARGUMENT
build() {
  buildah build --isolation chroot --pull-never --file "$project/docker/$2" --build-arg "$3" --tag "$1" "$project"
  mkdir "$folder/$1"
  buildah inspect --type image "$1" >"$folder/$1/image.json"
  cp -a "$(buildah mount "$(buildah from "$1")")" "$folder/$1/root"
}

make_jdk_image
build server Dockerfile JDK=jdk
build controller controller.Dockerfile SERVER=server
buildah rm --all
buildah rmi --all --force
