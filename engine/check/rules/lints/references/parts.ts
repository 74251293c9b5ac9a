/** Reports references to a container that the workload does not have, or to a key that the Secret does not have. */

import { containersOf } from '../../../../api/pod-template.ts'
import { jsonKeysAt } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { isSlip } from '../../../load/absence/slips.ts'
import { type FieldValue, type ReferenceByName, targetTitle } from '../../../load/references/edge.ts'
import type { Manifest } from '../../../model/manifest.ts'
import { hasUnknownData } from '../../../model/unknown-data.ts'
import { didYouMean } from '../../../schema/did-you-mean.ts'
import type { LintProblem } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { isInjectedByWebhook } from './ports.ts'
import { lintProblemAt, lookupsOf } from './view.ts'

const unknownNameProblems = (
  { target }: ReferenceByName,
  what: string,
  requestedNames: readonly FieldValue[],
  names: readonly string[],
): readonly LintProblem[] =>
  requestedNames
    .filter(({ value }) => names.length > 0 && !names.includes(value))
    .map(({ value, path }) =>
      lintProblemAt(
        path,
        `${targetTitle(target)} has no ${what} "${value}", only ${joinNames(unique(names).map(quote))}`,
        didYouMean(value, names),
      ),
    )

/** Containers that a webhook is known to inject, such as a mesh sidecar, are not reported. */
export function missingContainers(edge: ReferenceByName, lintInput: LintInput): readonly LintProblem[] {
  const { inCluster } = lookupsOf(lintInput)
  const workloads = inCluster.find(edge.target).flatMap((manifest) => inCluster.workloadOf(manifest) ?? [])
  const names = workloads.flatMap(containersOf).map(({ container }) => container.name)
  return (edge.containers ?? [])
    .filter(({ value }) => !isInjectedByWebhook(value))
    .flatMap((container) => {
      // An unknown webhook may inject a container, but hardly one with a mistyped name.
      const impact = names.some((name) => isSlip(container.value, name, { isUsed: false })) ? 'error' : 'warning'
      return unknownNameProblems(edge, 'container', [container], names).map((problem) => ({ ...problem, impact }))
    })
}

const secretKeysOf = ({ object: { data, stringData } }: Manifest): readonly string[] =>
  [data, stringData].flatMap((values) => jsonKeysAt(values))

/** Also checks Secrets that an operator generates from a custom resource. A Secret whose keys are unknown is not reported. */
export function missingKeys(edge: ReferenceByName, lintInput: LintInput): readonly LintProblem[] {
  const { inCluster } = lookupsOf(lintInput)
  const generated = inCluster.createdByOperators(edge.target)
  if (edge.isOptional || generated.some(({ keys }) => !keys)) return []
  const secrets = inCluster.find(edge.target)
  if (secrets.some(({ object }) => hasUnknownData(object))) return []
  const names = [...secrets.flatMap(secretKeysOf), ...generated.flatMap(({ keys = [] }) => keys)]
  return unknownNameProblems(edge, 'key', edge.keys ?? [], names)
}
