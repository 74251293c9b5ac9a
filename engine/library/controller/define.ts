/** Validates the definitions of users' controllers. A definition is only data and functions, so any bundle can run it. */
import { allServed } from '../../api/schema-table.ts'
import { SHARED_INFORMERS } from '../../cluster/watch-dispatch.ts'
import { controllers as builtInControllers } from '../../controllers/index.ts'
import { ARRAY, either, type Fields, fail, NAME, OBJECT, optional, requireFields, type } from '../arguments.ts'
import { resolveAmong } from '../resources.ts'
import type { ControllerDefinition, WatchSource } from './types.ts'

export const FUNCTION = type('a function', (value) => typeof value === 'function')

const matching = (description: string, pattern: RegExp) =>
  type(description, (value) => typeof value === 'string' && pattern.test(value))

const FIELDS: Fields = {
  name: matching('a DNS label such as "database-operator"', /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/),
  for: optional(either(NAME, OBJECT)),
  owns: optional(ARRAY),
  watches: optional(ARRAY),
  serviceAccount: optional(matching('"namespace/name"', /^[-a-z0-9]+\/[-.a-z0-9]+$/)),
  reconcile: FUNCTION,
}

const SOURCE: Fields = { resource: NAME, predicate: optional(FUNCTION) }

export const sourceOf = (source: string | WatchSource): WatchSource =>
  typeof source === 'string' ? { resource: source } : source

export const sourcesOf = (definition: ControllerDefinition): readonly WatchSource[] =>
  [...(definition.for ? [definition.for] : []), ...(definition.owns ?? []), ...(definition.watches ?? [])].map(sourceOf)

/** A custom resource can be checked only after its CRD is applied. Its group has a dot, and is not a built-in one. */
function requireSource(call: string, source: WatchSource, fields: Fields): void {
  requireFields(call, 'field', source, fields)
  const group = source.resource.split('.').slice(1).join('.')
  if (group.includes('.') && !allServed().some((kind) => kind.group === group)) return
  const hint = 'Name a custom resource with its group, such as "databases.example.com".'
  if (resolveAmong(call, allServed(), source.resource, hint).plural === 'events')
    fail(`${call}: watching Events is not modelled. Watch the objects that they are about.`)
}

export const SYNCHRONOUS = 'Remove "async" and "await": the calls of the client return their results directly.'

/**
 * Defines a controller in the style of controller-runtime, for the option `controllers` of `cluster` and `explore`. It throws if
 * the definition is malformed.
 * @example
 * import assert from 'node:assert/strict'
 * import { cluster, defineController, setControllerReference } from 'kubefold'
 *
 * const budgets = defineController({
 *   name: 'budgets',
 *   for: 'deployments',
 *   owns: ['poddisruptionbudgets'],
 *   reconcile(request, { client }) {
 *     const deployment = client.get('deployments', request)
 *     if (!deployment) return
 *     const budget = {
 *       apiVersion: 'policy/v1',
 *       kind: 'PodDisruptionBudget',
 *       metadata: { namespace: request.namespace, name: request.name },
 *       spec: { maxUnavailable: 1, selector: deployment.spec.selector },
 *     }
 *     client.patch(budget, setControllerReference(deployment, budget), 'apply')
 *   },
 * })
 *
 * const { run, waitFor, get } = cluster({ controllers: [budgets] })
 * run('kubectl create deployment web --image=nginx')
 * assert.equal(waitFor(() => get('pdb', 'web')).spec.maxUnavailable, 1)
 */
export function defineController(definition: ControllerDefinition): ControllerDefinition {
  requireFields('defineController', 'field', definition, FIELDS)
  const { name, owns = [], watches = [], reconcile } = definition
  const call = `defineController("${name}")`
  if (builtInControllers.some((other) => other.name === name) || SHARED_INFORMERS.includes(name))
    fail(`${call}: a built-in component has this name. Choose another one.`)
  if (reconcile.constructor.name === 'AsyncFunction') fail(`${call}: "reconcile" must be synchronous. ${SYNCHRONOUS}`)
  if (!definition.for && owns.length > 0) fail(`${call}: "owns" requires "for", the resource of the owner.`)
  if (!definition.for && watches.length === 0) fail(`${call}: it watches nothing. Set "for" or "watches".`)
  if (definition.for) requireSource(`${call}: for`, sourceOf(definition.for), SOURCE)
  for (const [index, owned] of owns.entries()) requireSource(`${call}: owns[${index}]`, sourceOf(owned), SOURCE)
  for (const [index, watch] of watches.entries())
    requireSource(`${call}: watches[${index}]`, watch, { ...SOURCE, map: FUNCTION })
  return Object.freeze({ ...definition })
}
