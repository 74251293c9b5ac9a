/**
 * `kubectl api-resources` and `kubectl api-versions`: print the API server's discovery information.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/apiresources
 */

import { goJsonOf } from '../../std/go-value.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { hasOwn } from '../../std/own.ts'
import { alignRows } from '../../std/tabwriter.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import {
  discover,
  groupVersion,
  logDiscoveryError,
  preferredOnly,
  type Resource,
  refreshDiscovery,
  resourceName,
} from '../discovery.ts'
import { isKubectlError, type KubectlError, kubectlError, messageOf, usageError } from '../errors.ts'
import { formatKyaml } from '../printers/kyaml.ts'
import { unknownFormat } from '../printers/output.ts'
import { writeStdout } from '../session.ts'

const FORMATS = ['json', 'kyaml', 'name', 'wide', 'yaml']

function matchesFilters({ flags }: Invocation, resource: Resource): boolean {
  if (resource.verbs.length === 0) return false
  if (flags.isSet('api-group') && flags.text('api-group') !== resource.group) return false
  if (flags.isSet('namespaced') && flags.on('namespaced') !== resource.namespaced) return false
  return (
    flags.list('verbs').every((verb) => resource.verbs.includes(verb)) &&
    flags.list('categories').every((category) => resource.categories.includes(category))
  )
}

const SORT_KEYS: Readonly<Record<string, (resource: Resource) => string>> = {
  name: ({ plural }) => plural,
  kind: ({ kind }) => kind,
  '': ({ group }) => group,
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

const rowOf = (resource: Resource, wide: boolean): readonly string[] => [
  resource.plural,
  resource.shortNames.join(','),
  groupVersion(resource),
  String(resource.namespaced),
  resource.kind,
  ...(wide ? [resource.verbs.join(','), resource.categories.join(',')] : []),
]

/** Keys are in the order of the Go struct's fields. */
const objectOf = (resource: Resource): JsonObject => ({
  name: resource.plural,
  singularName: resource.singular,
  namespaced: resource.namespaced,
  ...(resource.group && { group: resource.group }),
  version: resource.version,
  kind: resource.kind,
  verbs: resource.verbs,
  ...(resource.shortNames.length > 0 && { shortNames: resource.shortNames }),
  ...(resource.categories.length > 0 && { categories: resource.categories }),
})

const HEADERS = ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND']

function formatResources({ flags }: Invocation, resources: readonly Resource[]): string {
  const output = flags.text('output')
  const list = { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources: resources.map(objectOf) }
  if (output === 'json') return `${goJsonOf(list, { indent: '    ', keepOrder: true })}\n`
  if (output === 'yaml') return formatYaml(list)
  if (output === 'kyaml') return formatKyaml(list, { keepOrder: true })
  if (output === 'name') return resources.map((resource) => `${resourceName(resource)}\n`).join('')
  const wide = output === 'wide'
  const headers = wide ? [...HEADERS, 'VERBS', 'CATEGORIES'] : HEADERS
  return alignRows([
    ...(flags.on('no-headers') ? [] : [headers]),
    ...resources.map((resource) => rowOf(resource, wide)),
  ])
}

function validateOptions({ args, flags, path }: Invocation): KubectlError | undefined {
  const output = flags.text('output')
  if (args.length > 0) return usageError(path, `unexpected arguments: [${args.join(' ')}]`)
  if (output !== '' && !FORMATS.includes(output)) return unknownFormat(output, FORMATS)
  return hasOwn(SORT_KEYS, flags.text('sort-by')) ? undefined : kubectlError('--sort-by accepts only name or kind')
}

function runResources(invocation: Invocation): CommandResult {
  const { flags, session } = invocation
  const error = validateOptions(invocation)
  if (error) return error
  const all = flags.on('cached') ? discover(session) : refreshDiscovery(session)
  if (isKubectlError(all)) {
    logDiscoveryError(session, all)
    return all
  }
  const key = SORT_KEYS[flags.text('sort-by')]!
  const matching = preferredOnly(all).filter((resource) => matchesFilters(invocation, resource))
  writeStdout(
    session,
    formatResources(
      invocation,
      matching.toSorted((a, b) => compare(key(a), key(b)) || compare(a.plural, b.plural)),
    ),
  )
  return undefined
}

export const apiResourcesCommand: Command = {
  name: 'api-resources',
  usage: '[flags]',
  short: 'Print the supported API resources on the server',
  group: 'Other Commands',
  examples: ['kubectl api-resources', 'kubectl api-resources -o wide', 'kubectl api-resources --namespaced=false'],
  flags: {
    'api-group': { kind: 'string', help: 'Only this group.' },
    cached: { kind: 'bool', help: 'Use cached discovery information.' },
    categories: { kind: 'stringSlice', help: 'Only resources that belong to all of these categories.' },
    namespaced: {
      kind: 'bool',
      default: 'true',
      help: 'List only namespaced resources; false lists cluster-scoped ones.',
    },
    'no-headers': { kind: 'bool', help: 'Omit the header row.' },
    output: { kind: 'string', short: 'o', help: 'Output format: (json, yaml, kyaml, wide, name).' },
    'show-managed-fields': { kind: 'bool', help: 'Keep metadata.managedFields in JSON and YAML.' },
    'sort-by': { kind: 'string', help: "The order: 'name' or 'kind'." },
    verbs: { kind: 'stringSlice', help: 'Only resources with all of these verbs.' },
  },
  run: runResources,
}

function runVersions({ args, path, session }: Invocation): CommandResult {
  if (args.length > 0) return usageError(path, `unexpected arguments: [${args.join(' ')}]`)
  const all = refreshDiscovery(session)
  if (isKubectlError(all)) {
    logDiscoveryError(session, all)
    return kubectlError(`couldn't get available api versions from server: ${messageOf(all)}`)
  }
  for (const version of [...new Set(all.map(groupVersion))].sort()) writeStdout(session, `${version}\n`)
  return undefined
}

export const apiVersionsCommand: Command = {
  name: 'api-versions',
  usage: '',
  short: 'Print the supported API versions on the server, in the form of "group/version"',
  group: 'Other Commands',
  examples: ['kubectl api-versions'],
  flags: {},
  run: runVersions,
}
