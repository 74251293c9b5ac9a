/** The reasons for which too many members of a cluster, such as etcd, can be down at once. */
import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { probePortsOf } from '../../fixes/remedies/readiness-probe.ts'
import { budgetsOf } from '../../fixes/remedies/related-objects.ts'
import type { Target } from '../../fixes/remedies/remedy.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { ModelContainer, Quorum } from '../../model/risks/application-model.ts'
import type { RunningWorkload } from '../experiment/dependents.ts'
import type { Subject, Suspect } from '../experiment/experiment.ts'
import { fixesFor, fixOf, remediesOfFix, remedyTargetOf } from '../experiment/suspects/fixes.ts'

/** A workload whose replicas need a quorum. */
export interface Ensemble {
  readonly subject: Subject
  readonly workload: RunningWorkload
  readonly quorum: Quorum
  /** The container that runs a member. */
  readonly server: ModelContainer
}

const targetOf = ({ subject, workload }: Ensemble): Target => remedyTargetOf(subject, workload)

const serverIndexOf = ({ workload, server }: Ensemble): number =>
  workload.spec.containers.findIndex(({ name }) => name === server.name)

/** The port of a member without a readiness probe. A NetworkPolicy could block the connection that tests it. */
export function unprobedPortOf(ensemble: Ensemble): number | undefined {
  const { subject, workload } = ensemble
  const container = workload.spec.containers[serverIndexOf(ensemble)]!
  if (container.readinessProbe || container.startupProbe || subject.index.all('NetworkPolicy').length > 0)
    return undefined
  return probePortsOf(targetOf(ensemble), container)[0]?.containerPort
}

export const tooFewMembersSuspect = ({ workload: { manifest }, quorum: { members } }: Ensemble): Suspect => ({
  type: 'quorum-too-few-members',
  manifest,
  field: ['spec', 'replicas'],
  cause: `it has ${members} members, and needs all of them for a majority`,
  fixes: [
    {
      summary: `run ${members + 1} members`,
      changes: [setField(manifest, ['spec', 'replicas'], members + 1)],
      caveat: "Add the new member to the program's own configuration too.",
      needsDecision: true,
    },
  ],
  suggestion: 'Run three members, each on a node of its own.',
})

export function sharedDomainSuspect(ensemble: Ensemble, domain: 'node' | 'zone'): Suspect {
  const { manifest, specPath, model } = ensemble.workload
  const antiAffinity = [...specPath, 'affinity', 'podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution']
  const term = {
    labelSelector: jsonAtPath(manifest.object, 'spec', 'selector')!,
    topologyKey: HOSTNAME_LABEL,
  }
  const separation = {
    summary: 'require a node of its own for each member, with podAntiAffinity',
    changes: [setField(manifest, antiAffinity, [term])],
    caveat: 'A member then stays Pending unless there is a node without one.',
    needsDecision: true as const,
  }
  const maySeparate = domain === 'node' && jsonAtPath(manifest.object, ...antiAffinity) === undefined
  return {
    type: `quorum-in-one-${domain}`,
    manifest,
    field: [...specPath, 'affinity'],
    cause: `nothing keeps its members from sharing a ${domain}`,
    fixes: maySeparate ? [separation] : fixesFor(targetOf(ensemble), { type: 'replicas-share-domain', domain }),
    suggestion: `Spread the members of ${model.name} over at least three ${domain}s.`,
  }
}

function unprobedSuspects(ensemble: Ensemble): readonly Suspect[] {
  if (unprobedPortOf(ensemble) === undefined) return []
  const { manifest, specPath, model } = ensemble.workload
  return [
    {
      type: 'quorum-without-probe',
      manifest,
      field: [...specPath, 'containers', serverIndexOf(ensemble), 'readinessProbe'],
      cause: 'it has no readiness probe, so the next member stops while the last one is still starting',
      fixes: fixesFor(targetOf(ensemble), { type: 'ready-too-early' }).slice(0, 1),
      suggestion: `Give ${model.name} a readiness probe that passes once the member has joined the others.`,
    },
  ]
}

export function rolloutSuspects(ensemble: Ensemble): readonly Suspect[] {
  const { manifest, kind, model } = ensemble.workload
  const strategy = ['spec', kind === 'Deployment' ? 'strategy' : 'updateStrategy']
  const field = [...strategy, 'rollingUpdate', 'maxUnavailable']
  const allowed = jsonAtPath(manifest.object, ...field) ?? 1
  const isRecreated = jsonAtPath(manifest.object, ...strategy, 'type') === 'Recreate'
  const tooMany: Suspect = {
    type: 'quorum-rollout-strategy',
    manifest,
    field: isRecreated ? strategy : field,
    cause: `${isRecreated ? 'the strategy Recreate' : `maxUnavailable: ${allowed}`} stops several members at once`,
    fixes: isRecreated ? [] : [{ summary: 'set maxUnavailable: 1', changes: [setField(manifest, field, 1)] }],
    suggestion: `Replace one member of ${model.name} at a time.`,
  }
  return [...(isRecreated || (allowed !== 0 && allowed !== 1) ? [tooMany] : []), ...unprobedSuspects(ensemble)]
}

export function evictionSuspects(ensemble: Ensemble): readonly Suspect[] {
  const target = targetOf(ensemble)
  const { workload, quorum } = ensemble
  const [budget] = budgetsOf(target)
  const budgets = fixesFor(target, { type: 'missing-budget' })
  const probes = unprobedSuspects(ensemble).flatMap(({ fixes }) => fixes)
  const withProbes = budgets.flatMap((fix) => probes.map((probe) => fixOf([fix, probe].flatMap(remediesOfFix))))
  const ofBudget: Suspect = {
    type: 'quorum-without-budget',
    manifest: budget?.manifest ?? workload.manifest,
    field: ['spec'],
    cause: budget
      ? `the PodDisruptionBudget ${budget.name} lets fewer than ${quorum.needed} members remain`
      : 'it has no PodDisruptionBudget',
    fixes: [...budgets, ...withProbes],
    suggestion: `Give ${workload.model.name} a PodDisruptionBudget with maxUnavailable: 1.`,
  }
  return budget ? [...unprobedSuspects(ensemble), ofBudget] : [ofBudget]
}

export const updateDuringOutageSuspect = ({ workload: { manifest } }: Ensemble): Suspect => ({
  type: 'quorum-rolling-update',
  manifest,
  field: ['spec', 'updateStrategy'],
  cause: 'with podManagementPolicy: Parallel, a rolling update stops a member although another one is down',
  fixes: [
    {
      summary: 'use the update strategy OnDelete',
      changes: [setField(manifest, ['spec', 'updateStrategy'], { type: 'OnDelete' })],
      caveat: 'You or an operator then have to delete each Pod for an update, while all the others are healthy.',
      needsDecision: true,
    },
  ],
})
