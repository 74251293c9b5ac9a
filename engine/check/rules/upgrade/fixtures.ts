/** Describes what happened in an upgrade without simulating it, for the tests of its findings. */

import { deployedWorkloadsOf } from '../../deploy/monitor/workload.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { applyValid, deployment, type Fields, service, tracedManifestsOf } from '../fixtures.ts'

export const WEB = 'Deployment default/web'

const TARGET = { namespace: 'default', name: 'web', port: 80 }
export const SERVICE_ADDRESS = { id: 'Service default/web:80', object: 'Service default/web', target: TARGET }
export const ROUTE_ADDRESS = {
  id: 'default shop.example/',
  object: 'Ingress default/web',
  route: 'shop.example/',
  target: TARGET,
}

export const errorAbout = (object = WEB, fields: object = {}) => ({
  severity: 'error',
  rule: 'invalid-manifest',
  object,
  message: 'it is invalid',
  place: { file: 'app.yaml', line: 1 },
  cause: {},
  ...fields,
})

type ErrorAbout = ReturnType<typeof errorAbout>

interface UpgradeCase {
  readonly before?: readonly Fields[]
  readonly after?: readonly Fields[]
  /** The objects of other applications. */
  readonly others?: readonly Fields[]
  /** The findings of a first installation of each revision. An object with an error is not installed. */
  readonly oldFindings?: readonly ErrorAbout[]
  readonly newFindings?: readonly ErrorAbout[]
  /** kubectl leaves behind what the new revision lacks, and other tools delete it. */
  readonly tool?: string
  /** The cause of each failure of the tool on the first object. */
  readonly failures?: readonly string[]
  /** Replaces parts of the record of the first workload, which by default keeps one Pod that is not ready. */
  readonly track?: object
  readonly isUnfinished?: boolean
  readonly hasInferredNodes?: boolean
  readonly address?: object
  readonly interruptions?: readonly object[]
}

function revisionOf(
  objects: readonly Fields[],
  findings: readonly ErrorAbout[],
  { tool = 'Helm', hasInferredNodes = false }: UpgradeCase,
) {
  const manifests = tracedManifestsOf(objects)
  const { history, applied } = applyValid(manifests)
  const rejected = findings.filter(({ severity }) => severity === 'error').map(({ object }) => object)
  const installed = manifests.map(titleOf).filter((title) => !rejected.includes(title))
  return {
    history,
    applied,
    application: { manifests, findings: [], assumptions: [] },
    result: { findings, assumptions: [], objects: installed.map((object) => ({ object })) },
    installation: {
      setup: { input: indexManifests(manifests) },
      deployed: { hasInferredNodes, images: { rules: [] } },
    },
    options: { environment: { existing: [] } },
    delivery: { tool },
  }
}

/** The upgrade starts at time 0 and is watched for a minute. Only the fields that the rules read are filled in. */
export function upgradeOf(upgrade: UpgradeCase): SimulatedUpgrade {
  const {
    before = [deployment(), service()],
    after = before,
    failures = [],
    address = SERVICE_ADDRESS,
    interruptions,
  } = upgrade
  const from = revisionOf(before, upgrade.oldFindings ?? [], upgrade)
  const to = revisionOf(after, upgrade.newFindings ?? [], upgrade)
  const { manifests } = to.application
  const world = { ...to.history.world, now: 60_000 }
  const removed = from.application.manifests
    .filter((manifest) => !manifests.map(titleOf).includes(titleOf(manifest)))
    .map((manifest) => ({ manifest, isRecreated: false, reason: 'it is not pruned' }))
  const tracks = deployedWorkloadsOf([...to.applied, ...from.applied]).map((workload, index) => {
    const pods = [
      { metadata: { name: 'old', uid: 'old', namespace: 'default', labels: workload.labels }, spec: workload.spec },
    ]
    const points = [{ at: 0, available: 1, desired: 1 }]
    return {
      workload,
      initialPods: pods,
      pods,
      points,
      uids: new Set(),
      entries: [],
      outages: [],
      progressAt: 0,
      ...(index === 0 && upgrade.track),
    }
  })
  const addressTrack = {
    address,
    workloads: [WEB],
    interruptions: interruptions?.map((fields) => ({ address, from: 0, ...fields })),
  }
  return {
    from,
    to,
    manifests,
    action: 'the upgrade',
    assumptions: [],
    otherApplicationsObjects: tracedManifestsOf(upgrade.others ?? []),
    worldAtStart: from.history.world,
    monitor: { world, startedAt: 0, tracks },
    addresses: { tracks: interruptions ? [addressTrack] : [], otherIngresses: [] },
    unfinishedRollouts: upgrade.isUnfinished ? tracks.slice(0, 1) : [],
    deliveryResult: {
      history: { world },
      applied: to.applied,
      log: [],
      failures: failures.map((cause) => ({
        cause,
        manifest: manifests[0],
        finding: errorAbout(WEB, { message: 'the tool gave up' }),
      })),
      deletions: upgrade.tool === 'kubectl' ? [] : removed,
      leftBehind: upgrade.tool === 'kubectl' ? removed : [],
    },
  } as unknown as SimulatedUpgrade
}
