#!/bin/sh
# Gradescope calls this once, as root, when it builds the image. Only a missing JDK needs a network.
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
# Compiles the tests, so that no submission waits for them.
sh "$kit/build/grade" check --isolation none "$kit/src/main/java"
# What a submission may read is staged for it; this is not.
chmod -R go-rwx "$here/source"
