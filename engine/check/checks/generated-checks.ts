/** Prepares the runs of Checks that a program generates for one set of manifests. Checks that need the same cluster share its deployment. */

import type { JsonObject } from '../../std/json-value.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import { createFinding } from '../findings/rule.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { Finding, Place } from '../model/findings/finding.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { OWN_API_VERSION } from '../model/objects/own-documents.ts'
import { environmentOfCheck } from './check-options.ts'
import { type CheckFile, injectsFault } from './file/check-file.ts'
import { readCheckFile } from './file/read-check.ts'
import { cachedDeployBySeed, initialStateOf } from './initial-state.ts'
import { type LoadedInputs, manifestsInSteps } from './inputs/inputs.ts'
import type { WithReleases } from './inputs/releases.ts'
import { commandsOf } from './inputs/step-paths.ts'
import type { InitialState } from './run/check-run.ts'
import { prepareTraffic } from './traffic/prepare.ts'

export interface GeneratedCheckOptions {
  readonly inputs: LoadedInputs
  readonly environment: Environment
  readonly seed: number
}

/** The manifests need not be ready in `initial`. */
export type PreparedCheck =
  | { readonly check: CheckFile; readonly initial: InitialState; readonly deployed: DeployedCluster }
  | { readonly errors: readonly Finding[] }

/** Takes the `spec` of a Check without `manifests`. */
export type PrepareCheck = (spec: JsonObject) => PreparedCheck

const PLACE: Place = { file: '(generated Check)', line: 1, column: 1 }

export const checkDocument = (name: string, spec: JsonObject): JsonObject => ({
  apiVersion: OWN_API_VERSION,
  kind: 'Check',
  metadata: { name },
  spec,
})

/** All of a Check that its deployment depends on. */
const deploymentKey = (check: CheckFile, inputs: LoadedInputs): string =>
  JSON.stringify([
    [check.preset, check.addOns, check.nodes, check.images, check.controllers],
    check.traffic !== undefined,
    injectsFault(check, 'NodeUpgrade') || injectsFault(check, 'SpotReclaim'),
    commandsOf(check).length > 0,
    commandsOf(check).some(({ run }) => /\bhelm\b/.test(run)),
    manifestsInSteps(check, inputs, PLACE.file).map(({ object }) => object),
  ])

export function checkPreparer({ inputs, environment: given, seed }: GeneratedCheckOptions): PrepareCheck {
  const deployments = new Map<string, WithReleases>()
  const locate = () => ({ place: PLACE })
  return (spec) => {
    const manifest = { object: checkDocument('generated', spec), place: PLACE, placeOf: () => PLACE }
    const { check, errors } = readCheckFile(manifest.object)
    if (!check) return { errors: errors.map(({ cause }) => createFinding(invalidCheckRule, locate(), cause)) }
    const environment = environmentOfCheck(check, given)
    const key = deploymentKey(check, inputs)
    const options = { manifest, environment, seed, inputsOf: () => inputs }
    const deployed = deployments.get(key) ?? cachedDeployBySeed(check, inputs, options)(seed)
    deployments.set(key, deployed)
    const traffic = prepareTraffic(check, inputs, deployed, environment, locate)
    if (traffic?.errors.length) return { errors: traffic.errors }
    return { check, deployed, initial: { ...initialStateOf(deployed), capacityGuesses: traffic?.capacityGuesses } }
  }
}

/** Prepares Checks for other manifests than those of the input: those of a part, or changed ones. */
export const preparerFor = (options: GeneratedCheckOptions, manifests: readonly Manifest[]): PrepareCheck =>
  checkPreparer({ ...options, inputs: { ...options.inputs, manifests } })
