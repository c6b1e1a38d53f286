# The command `test` of a checkout. deploy/lockstep sources this file.

test_help()
{
  cat << 'TEXT'
Usage: lockstep test [--system | --new-seeds MINUTES | CLASS[#METHOD]] [MAVEN OPTIONS]
Without arguments: mvn verify, which builds and runs all tests but the system tests.
  --system             Run the system tests, which start nodes, stores or a browser.
  --new-seeds MINUTES  Repeat the randomised tests with new seeds, until one fails or the time is over.
  CLASS[#METHOD]       Run one test class of any kind, without the linter.
TEXT
}

# Modules without a match, and tags, must not stand in the way of tests that are chosen by name.
by_name=(-Dtest.excludedGroups= -D{surefire,failsafe}.failIfNoSpecifiedTests=false)

test_class()
{
  local name="$1" file
  shift
  file="$(find . -name target -prune -o -path '*/src/test/*' -name "${name%%#*}.java" -print -quit)"
  [[ -n "$file" ]] || fail "no test class is named ${name%%#*}"
  local module="${file%%/src/test/*}"
  if [[ "$file" == *IT.java ]]; then
    mvn -B verify -pl "${module#./}" -am "${by_name[@]}" -Dtest=none "-Dit.test=$name" "$@"
  else
    mvn -B package -pl "${module#./}" -am "${by_name[@]}" "-Dtest=$name" "$@"
  fi
}

test_new_seeds()
{
  [[ "${1:-}" =~ ^[0-9]+$ ]] || fail "--new-seeds: must be a whole number of minutes, not '${1:-}'"
  local end=$((SECONDS + 60 * 10#$1)) classes seed
  shift
  classes="$(grep -rlE 'lockstep\.seed|\bFuzzer\b|Test\.seeds\(' --include='*Test.java' --exclude-dir=target . |
    sed 's|.*/||; s|\.java$||' | sort -u | paste -sd,)"
  while
    seed=$((RANDOM << 15 | RANDOM))
    echo "lockstep: seed $seed"
    mvn -B package -pl '!deploy/package' "${by_name[@]}" "-Dtest=$classes" "-Dlockstep.seed=$seed" "$@" ||
      fail "repeat the failure with: $typed test CLASS -Dlockstep.seed=$seed"
    ((SECONDS < end))
  do :; done
}

run_tests()
{
  if asks_for_help "$@"; then
    test_help
    return
  fi
  command -v mvn > /dev/null || fail "no mvn found; install Maven 3.10 or newer"
  cd "$home"
  case "${1:-}" in
    --system) mvn -B verify -Psystem "${@:2}" ;;
    --new-seeds) test_new_seeds "${@:2}" ;;
    '' | -*) mvn -B verify "$@" ;;
    *) test_class "$@" ;;
  esac
}
