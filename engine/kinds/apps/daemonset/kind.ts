/**
 * The DaemonSet kind: defaults, registry strategy and table columns. A DaemonSet runs one Pod on every eligible Node.
 *
 * Upstream: pkg/registry/apps/daemonset, pkg/apis/apps/v1/defaults.go
 */
import { equalJson } from '../../../api/equal.ts'
import { type Fill, filling, inTurn } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { DaemonSet, DaemonSetSpec, DaemonSetUpdateStrategy } from '../../../api/types.generated.ts'
import {
  AGE,
  age,
  CONTAINER_COLUMNS,
  containerCells,
  integer,
  labelsText,
  NAME,
  selectorText,
  text,
  wide,
} from '../../columns.ts'
import { defaultPodTemplate } from '../../core/pod/defaults.ts'
import { workloadWithoutDisabled } from '../../core/pod/disabled-fields.ts'
import { specChanged, twoDoors, withoutStatus } from '../../doors.ts'
import { templateWarnings } from '../template-warnings.ts'
import { validateDaemonSet, validateDaemonSetUpdate } from './validate.ts'

const rolling = { maxUnavailable: 1, maxSurge: 0 }

const rolled = filling<DaemonSetUpdateStrategy>({ rollingUpdate: rolling }, { rollingUpdate: filling(rolling) })

/** With OnDelete, unset rolling update fields are zero. */
const notRolled = filling<DaemonSetUpdateStrategy>({}, { rollingUpdate: filling({ maxUnavailable: 0, maxSurge: 0 }) })

const strategy: Fill<DaemonSetUpdateStrategy> = (said) => {
  const filled = filling<DaemonSetUpdateStrategy>({ type: 'RollingUpdate' })(said)
  return filled.type === 'RollingUpdate' ? rolled(filled) : notRolled(filled)
}

const spec = filling<DaemonSetSpec>(
  { updateStrategy: strategy({}), revisionHistoryLimit: 10 },
  { template: defaultPodTemplate, updateStrategy: strategy },
)

/** The deprecated template generation, which the controller still reads. */
const GENERATION = 'deprecated.daemonset.template.generation'

const generationOf = (set: DaemonSet): number => Number(set.metadata.annotations?.[GENERATION] ?? 0)

const counted = (set: DaemonSet, count: number): DaemonSet => ({
  ...set,
  metadata: { ...set.metadata, annotations: { ...set.metadata.annotations, [GENERATION]: String(count) } },
})

const keepsCount = (set: DaemonSet): DaemonSet =>
  set.metadata.annotations?.[GENERATION] === undefined ? counted(set, 0) : set

const isNewTemplate = (set: DaemonSet, old: DaemonSet): boolean => !equalJson(set.spec?.template, old.spec?.template)

function prepareUpdate(set: DaemonSet, old: DaemonSet, door: string): DaemonSet {
  const kept = workloadWithoutDisabled(twoDoors(set, old, door))
  return counted(kept, generationOf(old) + (isNewTemplate(kept, old) ? 1 : 0))
}

const zeros = { currentNumberScheduled: 0, desiredNumberScheduled: 0, numberMisscheduled: 0, numberReady: 0 }

export const daemonSetKind = defineKind<DaemonSet>({
  resource: 'daemonsets.apps',
  defaults: inTurn(keepsCount, filling<DaemonSet>({}, { spec })),
  prepareCreate: (set) => withoutStatus<DaemonSet>(zeros)(counted(workloadWithoutDisabled(set), 1)),
  prepareUpdate,
  validate: validateDaemonSet,
  validateUpdate: validateDaemonSetUpdate,
  warnings: templateWarnings,
  bumpsGeneration: specChanged,
  columns: [
    NAME,
    ...['Desired', 'Current', 'Ready', 'Up-to-date', 'Available'].map(integer),
    text('Node Selector'),
    AGE,
    ...CONTAINER_COLUMNS,
    wide('Selector'),
  ],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    status?.desiredNumberScheduled ?? 0,
    status?.currentNumberScheduled ?? 0,
    status?.numberReady ?? 0,
    status?.updatedNumberScheduled ?? 0,
    status?.numberAvailable ?? 0,
    labelsText(spec?.template.spec?.nodeSelector),
    age(metadata.creationTimestamp, nowUnix),
    ...containerCells(spec?.template.spec?.containers ?? []),
    selectorText(spec?.selector),
  ],
})
