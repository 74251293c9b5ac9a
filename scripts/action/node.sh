# Sourced by the steps of action.yml: makes `node` mean the runner's own Node 24, whatever the job has on its PATH.
# shellcheck shell=bash

node() { command "${KUBEFOLD_NODE:-node}" "$@"; }
