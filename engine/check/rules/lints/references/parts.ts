/** Reports references to a container that the workload does not have, or to a key that the Secret does not have. */

import { containersOf } from '../../../../api/pod-template.ts'
import { isSlip } from '../../../../links/names/slips.ts'
import { dataKeysOf, type MissingPart, missingPartsOf, targetWithKeys } from '../../../../links/resolve.ts'
import { didYouMean } from '../../../../std/did-you-mean.ts'
import { unique } from '../../../../std/lists.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { type ReferenceByName, targetTitle } from '../../../load/references/edge.ts'
import { hasUnknownData } from '../../../model/objects/unknown-data.ts'
import type { LintProblem } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { isInjectedByWebhook } from './ports.ts'
import { lintProblemAt, lookupsOf } from './view.ts'

const missingPartProblem = (
  { target }: ReferenceByName,
  { part, value, path }: MissingPart,
  names: readonly string[],
): LintProblem =>
  lintProblemAt(
    path,
    `${targetTitle(target)} has no ${part} "${value}", only ${joinNames(unique(names).map(quote))}`,
    didYouMean(`${value}`, names),
  )

/** Containers that a webhook is known to inject, such as a mesh sidecar, are not reported. */
export function missingContainers(edge: ReferenceByName, lintInput: LintInput): readonly LintProblem[] {
  const { inCluster } = lookupsOf(lintInput)
  const workloads = inCluster.find(edge.target).flatMap((manifest) => inCluster.workloadOf(manifest) ?? [])
  const names = workloads.flatMap(containersOf).map(({ container }) => container.name)
  if (names.length === 0) return []
  const targets = workloads.map(({ manifest }) => manifest.object)
  return missingPartsOf(edge, targets)
    .filter(({ value }) => !isInjectedByWebhook(value))
    .map((container) => {
      // An unknown webhook may inject a container, but hardly one with a mistyped name.
      const impact = names.some((name) => isSlip(`${container.value}`, name, { isUsed: false })) ? 'error' : 'warning'
      return { ...missingPartProblem(edge, container, names), impact }
    })
}

/** Also checks Secrets that an operator generates from a custom resource. A Secret whose keys are unknown is not reported. */
export function missingKeys(edge: ReferenceByName, lintInput: LintInput): readonly LintProblem[] {
  const { inCluster } = lookupsOf(lintInput)
  const generated = inCluster.createdByOperators(edge.target)
  if (edge.isOptional || generated.some(({ keys }) => !keys)) return []
  const secrets = inCluster.find(edge.target)
  if (secrets.some(({ object }) => hasUnknownData(object))) return []
  const targets = [...secrets.map(({ object }) => object), ...generated.map(({ keys = [] }) => targetWithKeys(keys))]
  const names = targets.flatMap(dataKeysOf)
  return names.length > 0 ? missingPartsOf(edge, targets).map((key) => missingPartProblem(edge, key, names)) : []
}
