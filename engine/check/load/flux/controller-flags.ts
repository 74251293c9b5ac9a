/** Reads the settings of the installed Flux controllers from the objects that install them. */

import { jsonListAt } from '../../../std/json-value.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { incrementalFilter } from '../gitops/incremental-scan.ts'
import type { GitOpsObject, KnownObjects, RenderScope } from '../gitops/tool.ts'
import { toolVersion } from '../gitops/tool-version.ts'

const fluxReleasesAmong = incrementalFilter((release) => nameOf(release)?.includes('flux') === true)
const controllersAmong = incrementalFilter((deployment) =>
  /^(kustomize|helm)-controller$/.test(nameOf(deployment) ?? ''),
)

/** The value of a flag in the controller's Deployment. A flag without a value gives `true`. */
export function kustomizeControllerFlag({ deployed }: RenderScope, name: string): string | undefined {
  const controller = deployed.named('Deployment', 'kustomize-controller').at(-1)
  const args = jsonListAt(controller?.object, 'spec', 'template', 'spec', 'containers', 0, 'args').filter(
    (arg) => typeof arg === 'string',
  )
  const index = args.findLastIndex((arg) => arg.split('=')[0] === `--${name}`)
  if (index < 0) return undefined
  const [, attachedValue] = args[index]!.split('=')
  if (attachedValue !== undefined) return attachedValue
  const next = args[index + 1]
  return next === undefined || next.startsWith('-') ? 'true' : next
}

/**
 * Whether a feature gate is on, by the last `GATE=true` or `GATE=false` in the text of the objects. Undefined if none sets it. A gate is
 * in the controller's arguments, in a patch of a FluxInstance, or in the values of a chart that installs Flux.
 */
export function featureGateIn(
  objectsOfKind: KnownObjects['ofKind'],
  controller: string,
  gate: string,
): boolean | undefined {
  const installers = [
    ...fluxReleasesAmong(objectsOfKind('HelmRelease')),
    ...objectsOfKind('FluxInstance'),
    ...controllersAmong(objectsOfKind('Deployment')).filter((deployment) => nameOf(deployment) === controller),
  ]
  const textAfterGate = installers.flatMap(({ object }) => JSON.stringify(object).split(`${gate}=`).slice(1)).at(-1)
  return textAfterGate === undefined ? undefined : /^(1|t|true)\b/i.test(textAfterGate)
}

/** Until the controller has been rendered, what installs it is known only from the files. */
export function fluxFeatureGate(scope: RenderScope, controller: string, gate: string): boolean | undefined {
  const { deployed, declared } = scope
  const isInstalled = deployed.named('Deployment', controller).length > 0
  return (
    deployed.fluxFeatureGate(controller, gate) ?? (isInstalled ? undefined : declared.fluxFeatureGate(controller, gate))
  )
}

export interface SubstitutionMode {
  /** A variable that is not set fails the build. */
  readonly isStrict: boolean
  readonly assumptions: readonly Assumption[]
}

export function substitutionMode(scope: RenderScope, kustomization: GitOpsObject): SubstitutionMode {
  const gate = fluxFeatureGate(scope, 'kustomize-controller', 'StrictPostBuildSubstitutions')
  if (gate !== undefined) return { isStrict: gate, assumptions: [] }
  const { isAtLeast, assumptions } = toolVersion(scope, 'flux', kustomization)
  return { isStrict: isAtLeast('2.9'), assumptions }
}
