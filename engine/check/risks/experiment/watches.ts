/** The conditions and words that watches share. */
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import type { SubjectWorkload } from './targets.ts'

/** The API server has accepted the workload, so its names need no escaping. */
export const rolledOutCondition = ({ namespace, kind, name }: SubjectWorkload): string =>
  `rolledOut('${namespace}/${kind.toLowerCase()}/${name}')`

export const lengthText = (duration: Millis): string =>
  duration < 3000 ? 'for a moment' : `for ${formatDuration(Math.round(duration / 1000) * 1000)}`
