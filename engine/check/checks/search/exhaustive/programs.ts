/** Says which Pods run programs whose memory and files the exhaustive search cannot compare. */
import { allContainers } from '../../../../api/pod-template.ts'
import type { Pod } from '../../../../api/types.generated.ts'

const SCRIPTING_PROGRAM = /(^|\/)((ba|a|da)?sh|kubectl)$/

/** A script can give each replica another role, as in a leader election. */
export const runsScript = (pod: Pod): boolean =>
  pod.spec.containers.some(({ command = [], args = [] }) => SCRIPTING_PROGRAM.test(command[0] ?? args[0] ?? ''))

/** Whether a command or a probe may depend on what has happened in its container before. */
export const mayReadOwnState = (pod: Pod): boolean =>
  runsScript(pod) ||
  allContainers(pod).some(
    ({ command, readinessProbe, livenessProbe, startupProbe }) =>
      command ?? readinessProbe?.exec ?? livenessProbe?.exec ?? startupProbe?.exec,
  )
