/** Lists what the verdicts of a Check assume because of its conditions and faults, beyond what deploying its manifests assumes. */

import { IPV6_LOOPBACK } from '../../conditions/connections/connections.ts'
import { distinctBy } from '../../std/lists.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { extensionServerAssumptions } from '../deploy/setup/extension-servers.ts'
import type { Place } from '../model/findings/finding.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import { titleOf } from '../model/objects/identity.ts'
import { faultAssumptions } from '../model/runs/fault-assumptions.ts'
import { nodeUpgradeAssumption } from '../rules/scenarios/node-upgrade.ts'
import { keptJobAssumptions } from './assumed-state.ts'
import { localStorageAssumptions } from './assumed-storage.ts'
import { type CheckFile, conditionsOf, injectsFault } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import { hangAssumptions } from './hang-assumptions.ts'
import { manifestsWithUnknownReadiness } from './initial-state.ts'
import type { SearchResult } from './search/result.ts'

function readinessAssumptions({ expect }: CheckFile, deployed: DeployedCluster): readonly Assumption[] {
  if (!expect.flatMap(conditionsOf).some(({ readsReady }) => readsReady)) return []
  return manifestsWithUnknownReadiness(deployed).map((manifest) => ({
    topic: 'behavior',
    subject: titleOf(manifest),
    message: 'Its readiness is not modelled, so the condition "ready" leaves it out.',
    place: manifest.place,
  }))
}

function loopbackAssumptions({ expect }: CheckFile, locate: LocateInCheck): readonly Assumption[] {
  const expectation = expect.find(({ text }) => text.includes(IPV6_LOOPBACK))
  if (!expectation) return []
  const message = 'IPv6 is not modelled. A process that listens on 127.0.0.1 is assumed to listen on this address too.'
  return [{ topic: 'behavior', subject: IPV6_LOOPBACK, message, place: locate(expectation.path).place }]
}

const notModelledAssumptions = ({ notices }: SearchResult, locate: LocateInCheck): readonly Assumption[] =>
  [...notices.values()].map((notice) => ({ topic: 'behavior', ...notice, place: locate().place }))

export function faultDefaultAssumptions({ steps, faults }: CheckFile, locate: LocateInCheck): readonly Assumption[] {
  const ofSteps = steps.flatMap((step) =>
    'fault' in step && step.path ? faultAssumptions(step, locate(step.path).place) : [],
  )
  const ofSearch = (faults?.kinds ?? []).flatMap((fault) =>
    faultAssumptions({ ...faults, fault }, locate(['spec', 'faults']).place),
  )
  return distinctBy([...ofSteps, ...ofSearch], ({ subject }) => subject)
}

/** @param place The place of the Check's document. */
export function behaviorAssumptions(
  check: CheckFile,
  deployed: DeployedCluster,
  result: SearchResult,
  locate: LocateInCheck,
  place: Place,
): readonly Assumption[] {
  return [
    ...readinessAssumptions(check, deployed),
    ...localStorageAssumptions(deployed),
    ...keptJobAssumptions(deployed.setup),
    ...extensionServerAssumptions(deployed.setup),
    ...(injectsFault(check, 'NodeUpgrade') ? [nodeUpgradeAssumption(place)] : []),
    ...(injectsFault(check, 'ContainerHang') ? hangAssumptions(deployed.world, place) : []),
    ...loopbackAssumptions(check, locate),
    ...notModelledAssumptions(result, locate),
  ]
}
