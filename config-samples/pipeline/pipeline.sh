#!/bin/sh
# The jobs of a pipeline for one item (docs/guides/pipelines.md). Needs 'roster' on the PATH, and a context or
# ROSTER_CLI_URL and ROSTER_CLI_TOKEN. Each job fails with the exit code and the message of the command that failed.
#
#   pipeline.sh check FILE      for a pull request
#   pipeline.sh stage FILE      after the merge: staging, and then a change set for production
#   pipeline.sh release ID      after the approval of that change set
set -eu

case $#:${1-} in
  2:check)
    roster config check "$2" --namespace=staging
    roster config diff "$2" --namespace=staging
    ;;
  2:stage)
    # The repository decides what staging has, so --force replaces edits that were made there.
    roster config publish "$2" --namespace=staging --force --wait
    # A second run changes nothing, and tells which item the file is: orders/application.yml is orders.
    item=$(roster config publish "$2" --namespace=staging | sed -n '1s/ version .*//p')
    # Production keeps its own secrets and their logins, and gets none of staging's.
    # This also succeeds if there is nothing to promote, or its change set is already in review.
    roster config promote --from=staging --namespace=production --item="${item:?}"
    ;;
  2:release)
    roster change publish "$2" --namespace=production --wait
    ;;
  *)
    echo 'Usage: pipeline.sh check FILE | stage FILE | release ID' >&2
    exit 2
    ;;
esac
