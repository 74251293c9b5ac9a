/**
 * Computes the inputs of a ResourceSet from its own list and from its ResourceSetInputProviders.
 *
 * A ResourceSet of the Flux Operator has templates of objects. An input is one mapping of values with which they are rendered.
 *
 * Upstream: github.com/controlplaneio-fluxcd/flux-operator/internal/inputs
 * Left out: providers other than `Static`, which ask a live service, and schedules.
 */
import { type LabelSelector, type Labels, matchesSelector } from '../../../api/selector.ts'
import { adler32 } from '../../../helm/functions/formats.ts'
import { enforce, type Limit } from '../../../std/budget.ts'
import {
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonListAt,
  jsonMapAt,
  jsonTextAt,
} from '../../../std/json-value.ts'
import { notGeneratedRule } from '../../findings/gitops/not-generated.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, locationIn, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsObject, RenderScope } from '../gitops/tool.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import {
  type FluxReference,
  fluxObjectKey,
  isClusterFullyRendered,
  optionalTextAt,
  referencesAt,
  similarDeployedName,
} from './objects.ts'
import { resourceSetFinding } from './resource-set-problems.ts'

/** The Flux Operator has the same limit. */
const PERMUTATIONS: Limit = { what: 'permutations of the inputs of one ResourceSet', max: 10_000 }

const PROVIDER_KIND = 'ResourceSetInputProvider'
const STRATEGY_PATH: readonly string[] = ['spec', 'inputStrategy', 'name']

const providerReferences = (resourceSet: GitOpsObject): readonly FluxReference[] =>
  referencesAt(resourceSet, ['spec', 'inputsFrom'], PROVIDER_KIND)

/** The selector has not been validated, so each part is read by its expected type. */
const writtenSelector = (selector: JsonValue | undefined): LabelSelector => ({
  matchLabels: jsonMapAt(selector, 'matchLabels') as Labels,
  matchExpressions: jsonListAt(selector, 'matchExpressions').map((expression) => ({
    key: jsonTextAt(expression, 'key'),
    operator: jsonTextAt(expression, 'operator'),
    values: jsonListAt(expression, 'values').filter((value) => typeof value === 'string'),
  })),
})

/** The last deployed definition of each provider that an entry of `inputsFrom` names or selects. */
function selectedProviders(scope: RenderScope, { from, path, name }: FluxReference): readonly Manifest[] {
  const selector = jsonAtPath(from.object, ...path, 'selector')
  const inNamespace = scope.deployed
    .ofKind(PROVIDER_KIND)
    .filter((provider) => namespaceOf(provider) === namespaceOf(from))
  const providers = [...new Map(inNamespace.map((provider) => [nameOf(provider), provider])).values()]
  if (name || !selector) return providers.filter((provider) => nameOf(provider) === name)
  return providers.filter(({ object }) =>
    matchesSelector(writtenSelector(selector), jsonMapAt(object, 'metadata', 'labels') as Labels),
  )
}

export const hasProviders = (scope: RenderScope, resourceSet: GitOpsObject): boolean =>
  providerReferences(resourceSet).every((reference) => selectedProviders(scope, reference).length > 0)

const providerType = (provider: Manifest): string => optionalTextAt(provider, 'spec', 'type') ?? ''

/** Why the inputs of an entry of `inputsFrom` are not all known. */
function providerFindings(scope: RenderScope, reference: FluxReference): readonly Finding[] {
  const { from, path, name } = reference
  const location = locationIn(from, path)
  const providers = selectedProviders(scope, reference)
  if (providers.length > 0)
    return providers
      .filter((provider) => providerType(provider) !== 'Static')
      .map((provider) =>
        createFinding(notGeneratedRule, location, { type: 'dynamic-provider', provider: titleOf(provider) }),
      )
  const meant = name && isClusterFullyRendered(scope, from) ? similarDeployedName(scope, reference) : undefined
  if (meant) return [resourceSetFinding(from, [...path, 'name'], { type: 'misspelt-provider', name, meant })]
  return [createFinding(notGeneratedRule, location, { type: 'no-provider' })]
}

interface ProvidedInputs {
  readonly name: string
  readonly inputs: readonly JsonObject[]
}

function providedBy(owner: Manifest, inputs: readonly JsonObject[]): ProvidedInputs {
  const name = nameOf(owner) ?? ''
  const provider = { apiVersion: 'fluxcd.controlplane.io/v1', kind: kindOf(owner), name, namespace: namespaceOf(owner) }
  return { name, inputs: inputs.map((input) => ({ ...input, provider })) }
}

const staticInputs = (provider: Manifest): ProvidedInputs =>
  providedBy(provider, [
    { ...jsonMapAt(provider.object, 'spec', 'defaultValues'), id: adler32(fluxObjectKey(provider)) },
  ])

const madeUpIdAssumption = (provider: Manifest): Assumption => ({
  topic: 'input',
  subject: titleOf(provider),
  message: 'the input "id" depends on the UID of the provider, so it was made up',
  place: provider.place,
})

/** One input for each way to choose from every provider. The choice from `my-apps` is under the key `my_apps`. */
function permutationsOf(providers: readonly ProvidedInputs[]): readonly JsonObject[] {
  if (providers.length === 0) return []
  let partial: readonly { readonly values: JsonObject; readonly choices: readonly string[] }[] = [
    { values: {}, choices: [] },
  ]
  for (const { name, inputs } of providers) {
    enforce(PERMUTATIONS, partial.length * inputs.length)
    const key = name.replace(/[-.]+/g, '_')
    partial = partial.flatMap(({ values, choices }) =>
      inputs.map((input, index) => ({ values: { ...values, [key]: input }, choices: [...choices, `${key}=${index}`] })),
    )
  }
  return partial.map(({ values, choices }) => ({ ...values, id: adler32(choices.join('/')) }))
}

/** The templates are rendered once for each of the results. Inputs that are not known are left out, with a finding. */
export function resourceSetInputs(
  resourceSet: GitOpsObject,
  scope: RenderScope,
  diagnostics: FluxDiagnostics,
): readonly JsonObject[] {
  const { spec } = resourceSet.object
  const strategy = optionalTextAt(resourceSet, ...STRATEGY_PATH) ?? 'Flatten'
  if (strategy !== 'Flatten' && strategy !== 'Permute') {
    diagnostics.findings.push(resourceSetFinding(resourceSet, STRATEGY_PATH, { type: 'unknown-strategy', strategy }))
    return []
  }
  const references = providerReferences(resourceSet)
  const ownInputs = jsonListAt(spec, 'inputs').filter(isMap)
  // Without any inputs, the templates are rendered once, with no values.
  if (references.length + ownInputs.length === 0) return [{}]

  const unknown = references.flatMap((reference) => providerFindings(scope, reference))
  diagnostics.findings.push(...unknown)
  const providers = [...new Set(references.flatMap((reference) => selectedProviders(scope, reference)))]
    .filter((provider) => providerType(provider) === 'Static')
    .sort((left, right) => (fluxObjectKey(left) < fluxObjectKey(right) ? -1 : 1))
  diagnostics.assumptions.push(...providers.map(madeUpIdAssumption))
  const provided = [providedBy(resourceSet, ownInputs), ...providers.map(staticInputs)]
  if (strategy === 'Flatten') return provided.flatMap(({ inputs }) => inputs)

  // Every permutation has a part from every provider.
  if (unknown.length > 0) return []
  const includesEmpty = jsonAtPath(spec, 'inputStrategy', 'includeEmptyProviders') === true
  return permutationsOf(provided.filter(({ inputs }) => includesEmpty || inputs.length > 0))
}
