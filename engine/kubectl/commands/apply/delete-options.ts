/** Builds the DeleteOptions for `kubectl apply` from --cascade and --grace-period. */
import type { JsonObject } from '../../../std/json-value.ts'
import type { Invocation } from '../../command.ts'
import type { DryRun } from '../../printers/output.ts'

export const PROPAGATION: Readonly<Record<string, string>> = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
  true: 'Background',
  false: 'Orphan',
}

export function deleteOptionsOf({ flags }: Pick<Invocation, 'flags'>, dryRun: DryRun): JsonObject {
  const grace = flags.number('grace-period')
  return {
    ...(grace >= 0 && { gracePeriodSeconds: grace }),
    propagationPolicy: PROPAGATION[flags.text('cascade')]!,
    ...(dryRun === 'server' && { dryRun: ['All'] }),
  }
}
