/**
 * The table columns of `kubectl get jobs`.
 *
 * Upstream: pkg/printers/internalversion/printers.go (printJob)
 */
import type { Cell, Column } from '../../../api/kind.ts'
import type { Job } from '../../../api/types.generated.ts'
import { humanDuration } from '../../../std/human-duration.ts'
import { type Millis, parseUnix } from '../../../std/time.ts'
import { AGE, age, CONTAINER_COLUMNS, containerCells, NAME, selectorText, text, wide } from '../../columns.ts'

export const jobColumns: readonly Column[] = [
  NAME,
  text('Status'),
  text('Completions'),
  text('Duration'),
  AGE,
  ...CONTAINER_COLUMNS,
  wide('Selector'),
]

const FINISHED_CONDITIONS = ['Complete', 'Failed']
const INTERIM_CONDITIONS = ['Suspended', 'FailureTarget', 'SuccessCriteriaMet']

function state({ metadata, status }: Job): string {
  const hasCondition = (type: string) =>
    status?.conditions?.some((condition) => condition.type === type && condition.status === 'True')
  const ended = FINISHED_CONDITIONS.find(hasCondition)
  if (ended) return ended
  return metadata.deletionTimestamp ? 'Terminating' : (INTERIM_CONDITIONS.find(hasCondition) ?? 'Running')
}

function completions({ spec, status }: Job): string {
  const done = status?.succeeded ?? 0
  if (spec?.completions != null) return `${done}/${spec.completions}`
  const parallelism = spec?.parallelism ?? 0
  return parallelism > 1 ? `${done}/1 of ${parallelism}` : `${done}/1`
}

function duration({ status }: Job, nowUnix: Millis): string {
  if (!status?.startTime) return ''
  const end = status.completionTime ? parseUnix(status.completionTime)! : nowUnix
  return humanDuration(end - parseUnix(status.startTime)!)
}

export const jobRow = (job: Job, nowUnix: Millis): readonly Cell[] => [
  job.metadata.name,
  state(job),
  completions(job),
  duration(job, nowUnix),
  age(job.metadata.creationTimestamp, nowUnix),
  ...containerCells(job.spec?.template.spec?.containers ?? []),
  selectorText(job.spec?.selector),
]
