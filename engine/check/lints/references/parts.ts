/**
 * Reports references to a container that the workload does not have, or to a key that the Secret does not have. An edge is a reference from
 * one manifest to another object (`target`), and a `Part` is a container name or key in it, with its field path. `viewOf(…).cluster` looks
 * up the manifests known to be in the cluster.
 */
import { isMap } from '../../../std/json-value.ts'
import { type NamedEdge, type Part, targetTitle } from '../../graph/edge.ts'
import { containersOf } from '../../manifests/inventory.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { didYouMean } from '../../schema/did-you-mean.ts'
import type { Problem } from '../lint.ts'
import type { LintInput } from '../lint-input.ts'
import { joinNames, quote, unique } from '../wording.ts'
import { isInjected } from './ports.ts'
import { problemAt, viewOf } from './view.ts'

const missingParts = (
  { target }: NamedEdge,
  what: string,
  parts: readonly Part[],
  names: readonly string[],
): readonly Problem[] =>
  parts
    .filter(({ value }) => names.length > 0 && !names.includes(value))
    .map(({ value, path }) =>
      problemAt(
        path,
        `${targetTitle(target)} has no ${what} "${value}", only ${joinNames(unique(names).map(quote))}`,
        didYouMean(value, names),
      ),
    )

/** Containers that a webhook is known to inject, such as a mesh sidecar, are not reported. */
export function missingContainers(edge: NamedEdge, lintInput: LintInput): readonly Problem[] {
  const { cluster } = viewOf(lintInput)
  const workloads = cluster.find(edge.target).flatMap((one) => cluster.workloadOf(one) ?? [])
  const names = workloads.flatMap(containersOf).map(({ container }) => container.name)
  return missingParts(
    edge,
    'container',
    (edge.containers ?? []).filter(({ value }) => !isInjected(value)),
    names,
  )
}

const keysOf = ({ object: { data, stringData } }: Manifest): readonly string[] =>
  [data, stringData].flatMap((values) => (isMap(values) ? Object.keys(values) : []))

/** Also checks Secrets that an operator generates from a custom resource. A Secret whose keys are unknown is not reported. */
export function missingKeys(edge: NamedEdge, lintInput: LintInput): readonly Problem[] {
  const { cluster } = viewOf(lintInput)
  const generated = cluster.generated(edge.target)
  if (edge.isOptional || generated.some(({ keys }) => !keys)) return []
  const names = [...cluster.find(edge.target).flatMap(keysOf), ...generated.flatMap(({ keys = [] }) => keys)]
  return missingParts(edge, 'key', edge.keys ?? [], names)
}
