#!/usr/bin/env bash
# The main step of action.yml: runs `kubefold check` or `kubefold risks`, then writes the SARIF report, the job summary and the outputs.
# Inputs arrive as INPUT_* variables and are never evaluated. The script must run in bash 3.2, which macOS has.
set -euo pipefail
source "$(dirname -- "${BASH_SOURCE[0]}")/node.sh"

reports=$(mktemp -d "$RUNNER_TEMP/kubefold.XXXXXX")
subcommand=${INPUT_COMMAND:-check}
command=(node "$KUBEFOLD_PACKAGE/cli/bin/kubefold.js" "$subcommand")

set_output() { printf '%s=%s\n' "$1" "$2" >>"$GITHUB_OUTPUT"; }

digest_of() { find "$1" -type f -exec cksum {} + | LC_ALL=C sort | cksum | tr ' ' -; }

# Ends the step without a result. The last step of the action fails with the code.
finish_with_error() {
  local code=$1 message=$2
  echo "::error title=kubefold::$message"
  printf '## kubefold: error\n\n%s\n' "$message" >>"$GITHUB_STEP_SUMMARY"
  set_output exit-code "$code"
  set_output outcome error
  exit 0
}

# Node resolves the path, because other actions cannot use the /c/… form of Git Bash on Windows.
set_path_output() { set_output "$1" "$(FILE=$2 node -p 'path.resolve(process.env.FILE)')"; }

# Splits an input into $reports/words, each ended by NUL.
split_input() {
  local name=$1
  TEXT=$2 node "$(dirname -- "${BASH_SOURCE[0]}")/split-words.js" >"$reports/words" ||
    finish_with_error 2 "The input \"$name\" has an unmatched quote."
}

# Adds a path, or the matches of a pattern. kubefold reports a path that does not exist.
add_path() {
  local IFS='' pattern match count=${#command[@]}
  # In a pattern, bash would take a backslash for an escape. It is a separator on Windows, and elsewhere part of a name.
  if [[ ${RUNNER_OS:-} == Windows ]]; then pattern=$(tr '\\' / <<<"$1"); else pattern=$(sed 's/\\/&&/g' <<<"$1"); fi
  if [[ ! -e $1 ]]; then
    # The empty IFS prevents splitting.
    for match in $pattern; do
      [[ ! -e $match && ! -L $match ]] || command+=("$match")
    done
  fi
  [[ ${#command[@]} -gt $count ]] || command+=("$1")
}

# Whether a folder of this path is a symbolic link in the workspace, which a pull request may have committed.
has_linked_folder() {
  local folder=$1
  [[ $folder == /* ]] || folder=$PWD/$folder
  while folder=$(dirname -- "$folder") && [[ $folder == "$GITHUB_WORKSPACE"/* ]]; do
    [[ ! -L $folder ]] || return 0
  done
  return 1
}

case $subcommand in
  check) ;;
  risks)
    [[ -z $INPUT_SCENARIOS && $INPUT_FETCH_IMAGES != true ]] ||
      finish_with_error 2 'The inputs "scenarios" and "fetch-images" need the command "check". Remove them from this step.'
    ;;
  *) finish_with_error 2 'The input "command" must be check or risks.' ;;
esac

case $INPUT_UPLOAD_SARIF in
  true) [[ -n $INPUT_SARIF_FILE ]] || finish_with_error 2 'The input "upload-sarif" needs a "sarif-file".' ;;
  false | '') ;;
  *) finish_with_error 2 'The input "upload-sarif" must be true or false.' ;;
esac

[[ $INPUT_FETCH =~ ^(true|false)?$ && $INPUT_FETCH_CACHE =~ ^(true|false)?$ ]] ||
  finish_with_error 2 'The inputs "fetch" and "fetch-cache" must be true or false.'
[[ $INPUT_FETCH_IMAGES =~ ^(true|false)?$ ]] || finish_with_error 2 'The input "fetch-images" must be true or false.'

cache=''
[[ $INPUT_FETCH != true ]] || command+=(--fetch)
[[ $INPUT_FETCH_IMAGES != true ]] || command+=(--fetch-images)
if [[ ($INPUT_FETCH == true || $INPUT_FETCH_IMAGES == true) && $INPUT_FETCH_CACHE == true ]]; then
  # Outside the workspace, where a pull request cannot put entries.
  cache=$RUNNER_TEMP/kubefold-cache
  command+=("--cache=$cache")
  mkdir -p -- "$cache"
  # Versions that are no longer used would otherwise stay for ever.
  find "$cache" -type f -mtime +30 -delete
fi

export KUBEFOLD_RESULT_CACHE=$RUNNER_TEMP/kubefold-results
[[ $INPUT_CACHE == true || $subcommand == risks ]] || command+=(--no-cache)
(umask 077 && mkdir -p -- "$KUBEFOLD_RESULT_CACHE")
# Every job downloads the folder, so results that were not used for a week are dropped.
find "$KUBEFOLD_RESULT_CACHE" -type f -mtime +7 -delete
restored_results=$(digest_of "$KUBEFOLD_RESULT_CACHE")

command+=("--report=$reports/report.sarif,$reports/report.md,$reports/report.json,$reports/report.html")
[[ -z $INPUT_BASE ]] || command+=("--base=$INPUT_BASE")
[[ -z $INPUT_SCENARIOS ]] || command+=("--scenarios=$INPUT_SCENARIOS")
# An unquoted 1.30 in a workflow arrives as 1.3.
[[ $INPUT_KUBERNETES_VERSION != 1.3 ]] || INPUT_KUBERNETES_VERSION=1.30
[[ -z $INPUT_KUBERNETES_VERSION ]] || command+=("--kubernetes-version=$INPUT_KUBERNETES_VERSION")
[[ -z $INPUT_CONFIG ]] || command+=("--config=$INPUT_CONFIG")
split_input args "$INPUT_ARGS"
while IFS= read -r -d '' word; do command+=("$word"); done <"$reports/words"
# A pattern may match a file whose name looks like a flag.
command+=(--)
shopt -s globstar 2>/dev/null || true
split_input paths "${INPUT_PATHS:-.}"
while IFS= read -r -d '' word; do add_path "$word"; done <"$reports/words"

code=0
"${command[@]}" || code=$?

if [[ -n $cache && -n $(find "$cache" -type f) ]]; then
  set_output cache-digest "$(digest_of "$cache")"
fi
results=$(digest_of "$KUBEFOLD_RESULT_CACHE")
[[ $results == "$restored_results" ]] || set_output new-results-digest "$results"

case $code in
  0 | 1 | 4) ;;
  *) finish_with_error "$code" "kubefold $subcommand exited with code $code. The log of the step has the cause." ;;
esac

# Modes such as --each write no reports, so their outcome follows from the exit code.
outcomes=([0]=passed [1]=failed [4]=inconclusive)
outcome=${outcomes[code]}
if [[ -f $reports/report.json ]]; then
  outcome=$(node -p 'JSON.parse(fs.readFileSync(process.argv[1], "utf8")).outcome' "$reports/report.json")
  # GitHub drops a summary of more than 1 MiB.
  head -c 1000000 "$reports/report.md" >>"$GITHUB_STEP_SUMMARY"
  set_path_output markdown-file "$reports/report.md"
  set_path_output html-file "$reports/report.html"
  if [[ -n $INPUT_SARIF_FILE ]]; then
    ! has_linked_folder "$INPUT_SARIF_FILE" ||
      finish_with_error 2 'A folder in the input "sarif-file" is a symbolic link. Remove the link, or choose another path.'
    # A pull request may have committed a symbolic link under this name. It is replaced, not followed.
    [[ ! -L $INPUT_SARIF_FILE ]] || rm -- "$INPUT_SARIF_FILE"
    { mkdir -p -- "$(dirname -- "$INPUT_SARIF_FILE")" && cat "$reports/report.sarif" >"$INPUT_SARIF_FILE"; } ||
      finish_with_error 2 'Cannot write the file that the input "sarif-file" names.'
    set_path_output sarif-file "$INPUT_SARIF_FILE"
  fi
fi
set_output exit-code "$code"
set_output outcome "$outcome"
