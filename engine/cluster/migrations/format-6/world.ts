/** Lists the keys that format 6 of a saved simulated cluster renamed in the top-level state, its input events (facts) and the scheduler. */
import type { Renaming } from '../rename-keys.ts'
import { FACTS } from './facts.ts'

/** The terminals in which the first 100 incidents of an exercise run. The new names keep their places in the sorted map. */
const INCIDENT_TERMINALS = Object.fromEntries(
  Array.from({ length: 100 }, (_, index) => [`somebody-${index}`, `simulated-user-${index}`]),
)

const CLUSTER: readonly Renaming[] = [
  {
    has: ['happened', 'agenda', 'cohorts'],
    keys: {
      happened: 'factCount',
      cohorts: 'sharedInformers',
      pages: 'fetchedResponses',
      ownImages: 'workstationImages',
      disks: 'detachedDisks',
    },
  },
  { under: ['cohorts'], keys: { restsUntil: 'nextSyncAt' } },
  {
    has: ['down', 'losing', 'doomed'],
    keys: {
      stalled: 'stalledWatches',
      losing: 'pendingLosses',
      unanswered: 'lostResponses',
      doomed: 'pendingCrashes',
      cut: 'cutLinks',
    },
  },
  { under: ['down'], has: ['height'], values: { values: { 'for good': 'permanent' } } },
  { under: ['terminals'], has: ['height'], values: { keys: INCIDENT_TERMINALS } },
  { has: ['type', 'terminal'], values: { terminal: INCIDENT_TERMINALS } },
  { under: ['losing'], keys: { answer: 'responseOnly' } },
  { has: ['etcd', 'leaders'], keys: { logged: 'loggedRevision' } },
  { under: ['holder'], has: ['machine', 'since'], keys: { life: 'instanceId' } },
  { under: ['encryption'], has: ['since'], keys: { how: 'providers' } },
  // The state of the ssh command.
  { has: ['machine', 'bootId', 'session', 'told'], keys: { told: 'outputRead', isOver: 'isStdinClosed' } },
]

const SCHEDULER: readonly Renaming[] = [
  { has: ['snapshot', 'nominations'], keys: { coming: 'pendingTimers', classes: 'hasDeviceClasses' } },
  { has: ['last', 'node'], under: ['evictions'], keys: { awaited: 'pendingDeletions' } },
  { has: ['signature', 'nodes'], under: ['ranking'], keys: { taken: 'chosenNode' } },
  { has: ['freeSlots'], keys: { facts: 'nodeInfos', strays: 'podsOnUnknownNodes', choosy: 'podsWithAffinity' } },
  { has: ['requests', 'ports'], keys: { counted: 'nonZeroRequests', footprints: 'cachedPods' } },
  { has: ['node'], keys: { footprint: 'cachedPod' } },
  { has: ['crowd', 'looks'], keys: { load: 'usage', crowd: 'groupKey', looks: 'attributes' } },
  { under: ['choosy'], keys: { looks: 'attributes' } },
  { under: ['looks'], has: ['namespace', 'labels'], keys: { leaving: 'isTerminating' } },
  { has: ['lastOrdinal'], keys: { lines: 'subqueues' } },
  {
    has: ['ordinal', 'misses', 'refusedBy'],
    keys: { misses: 'unschedulableCount', refusedBy: 'unschedulablePlugins', held: 'gate', line: 'subqueue' },
  },
  { under: ['held'], has: ['plugin'], keys: { why: 'message' } },
]

export const WORLD: readonly Renaming[] = [...CLUSTER, ...FACTS, ...SCHEDULER]
