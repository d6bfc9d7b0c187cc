#!/bin/sh
# Gradescope runs this once, as root, when it builds the image. It uses the network only to install a missing JDK.
set -eu
here=${AUTOGRADER:-/autograder}
kit=$here/source/kit
if ! (cd "$kit" && sh build/jdk); then
  export DEBIAN_FRONTEND=noninteractive
  apt-get update
  if ! apt-get install -y --no-install-recommends openjdk-25-jdk-headless; then
    apt-get install -y --no-install-recommends ca-certificates curl
    mkdir -p /opt/jdk-25
    curl -fsSL https://api.adoptium.net/v3/binary/latest/25/ga/linux/x64/jdk/hotspot/normal/eclipse |
      tar xz --strip-components=1 -C /opt/jdk-25
  fi
fi
# Compile the tests now, so that submissions do not have to wait for it.
sh "$kit/build/grade" check --isolation none "$kit/src/main/java"
# Hide the key and the reference solution. Submissions get copies of the files they may read.
chmod -R go-rwx "$here/source"
