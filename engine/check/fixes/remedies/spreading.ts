/**
 * The remedies that spread the replicas with topologySpreadConstraints: as a preference first, and as a requirement last. A
 * domain is a node or a zone.
 */
import { POD_TEMPLATE_HASH_LABEL } from '../../../api/well-known-names.ts'
import { type DomainType, TOPOLOGY_KEY_OF_DOMAIN } from '../../../diagnosis/causes/outages/domains.ts'
import { isMap, type JsonObject, jsonEquals, jsonListAt, jsonMapAt } from '../../../std/json-value.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { Proposal, Target } from './remedy.ts'

interface Spreading {
  readonly summary: string
  readonly preferred: readonly DomainType[]
  readonly required: readonly DomainType[]
  /** It helps if all replicas were in one domain of this type. */
  readonly against: DomainType
  readonly rank?: number
}

const SPREADINGS: readonly Spreading[] = [
  { summary: 'prefer different nodes', preferred: ['node'], required: [], against: 'node', rank: 0 },
  {
    summary: 'prefer different nodes and zones',
    preferred: ['node', 'zone'],
    required: [],
    against: 'zone',
    rank: 1,
  },
  { summary: 'require different nodes', preferred: [], required: ['node'], against: 'node', rank: 2 },
  { summary: 'require different zones', preferred: ['node'], required: ['zone'], against: 'zone', rank: 3 },
]

function constraintFor({ kind, manifest }: Workload, domain: DomainType, isRequired: boolean): JsonObject {
  return {
    maxSkew: 1,
    topologyKey: TOPOLOGY_KEY_OF_DOMAIN[domain],
    whenUnsatisfiable: isRequired ? 'DoNotSchedule' : 'ScheduleAnyway',
    labelSelector: jsonMapAt(manifest.object, 'spec', 'selector'),
    // Otherwise the old Pods of a rollout count, and the new ones can end up together.
    ...(kind === 'Deployment' && { matchLabelKeys: [POD_TEMPLATE_HASH_LABEL] }),
    // Otherwise a cordoned or lost node counts as empty, and replacements stay Pending.
    ...(isRequired && { nodeTaintsPolicy: 'Honor' }),
  }
}

export function spreading({ workload }: Target): readonly Proposal[] {
  if (workload.kind === 'DaemonSet') return []
  const path = [...workload.specPath, 'topologySpreadConstraints']
  const existing = jsonListAt(workload.manifest.object, ...path).filter(isMap)
  return SPREADINGS.flatMap(({ summary, preferred, required, against, rank }): readonly Proposal[] => {
    const requirements = required.map((domain) => constraintFor(workload, domain, true))
    const preferences = preferred.map((domain) => constraintFor(workload, domain, false))
    const tightened = existing.map((own) => {
      const requirement = requirements.find(({ topologyKey }) => topologyKey === own.topologyKey)
      return requirement && own.whenUnsatisfiable !== 'DoNotSchedule' ? { ...own, ...requirement } : own
    })
    const isNew = ({ topologyKey }: JsonObject): boolean => existing.every((own) => own.topologyKey !== topologyKey)
    const constraints = [...tightened, ...[...requirements, ...preferences].filter(isNew)]
    const isPromised = ({ topologyKey }: JsonObject): boolean => topologyKey === TOPOLOGY_KEY_OF_DOMAIN[against]
    if (jsonEquals(constraints.filter(isPromised), existing.filter(isPromised))) return []
    return [
      {
        remedy: 'spreading',
        summary: `${summary} for its replicas`,
        changes: [setField(workload.manifest, path, constraints)],
        parameters: { domain: against, isRequired: required.length > 0 },
        rank,
      },
    ]
  })
}
