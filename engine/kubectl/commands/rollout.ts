/** `kubectl rollout`: the parent of the subcommands that manage workload rollouts. */
import type { Command } from '../command.ts'
import { rolloutHistory } from './rollout/history.ts'
import { rolloutPause, rolloutRestart, rolloutResume } from './rollout/pause-resume-restart.ts'
import { rolloutStatus } from './rollout/status.ts'
import { rolloutUndo } from './rollout/undo.ts'

export const rolloutCommand: Command = {
  name: 'rollout',
  usage: 'SUBCOMMAND',
  short: 'Manage the rollout of a resource',
  group: 'Deploy Commands',
  help: 'Watch, pause, restart or roll back the rollout of a Deployment, DaemonSet or StatefulSet.',
  examples: ['kubectl rollout undo deployment/web', 'kubectl rollout status deployment/web'],
  flags: {},
  commands: [rolloutHistory, rolloutPause, rolloutResume, rolloutUndo, rolloutStatus, rolloutRestart],
  helpOn: 'out',
}
