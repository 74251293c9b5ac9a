/** The parts of the help that several commands have in common. */
import type { CommandHelp } from '../arguments/command.ts'

type Tasks = NonNullable<CommandHelp['tasks']>

/** The meaning of exit code 3. */
export const BUG = 'kubefold itself has failed. This is a bug.'

/** The tasks of the commands that read manifests. */
export const INPUT_TASKS: Tasks = {
  'control how manifests are read': ['config', 'exclude', 'allow-path', 'namespace', 'kubernetes-version'],
  'render Helm charts': ['values', 'set', 'set-string', 'set-json', 'release', 'api-versions', 'no-ci-values'],
  'download remote sources': ['fetch', 'cache', 'mirror', 'allow-host', 'token-host', 'fetch-timeout'],
}

export const SCALING_TASK: Tasks = {
  'use more cores or machines': ['jobs', 'shard', 'emit-job', 'shards', 'image'],
}
