# Finds the Java that the scripts run on. Sourced by lockstep and run.

# Prints the feature version of a java executable, such as 25: from its release file, or else by running it.
feature_of()
{
  local release
  release="$(dirname "$(dirname "$(readlink -f "$1")")")/release"
  if [[ -r "$release" ]]; then
    sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$release"
  else
    "$1" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.specification\.version = \([0-9]*\).*/\1/p'
  fi
}

find_java()
{
  local candidate
  for candidate in "${JAVA_HOME:+$JAVA_HOME/bin/java}" "$(command -v java || true)" /usr/lib/jvm/*/bin/java; do
    if [[ -x "$candidate" && "$(feature_of "$candidate")" -ge 25 ]]; then
      readlink -f "$candidate"
      return
    fi
  done
}

# Options that keep Java from warning about the libraries' use of Unsafe and native access.
quiet=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
