/**
 * `kubectl explain`: prints the documentation of a kind or field from the server's OpenAPI schema.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/explain, pkg/explain
 */
import { isList, isMap, sameTree, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import {
  discover,
  discoverAgain,
  findResource,
  groupVersion,
  preferredOnly,
  type Resource,
  resourceName,
  splitGroupVersion,
} from '../discovery.ts'
import { olderText } from '../explain/older.ts'
import { fieldNamed, type Schema } from '../explain/schema.ts'
import { headingText, schemaText } from '../explain/text.ts'
import { documentAddress, openapiDocument, openapiIndex, openapiWhole } from '../openapi.ts'
import { isRefusal, type Refusal, refuse, refuseBare } from '../refusal.ts'
import { type Session, say } from '../session.ts'

/** A resource and a field path within it. */
interface Subject {
  readonly resource: Resource
  readonly path: readonly string[]
}

/** Parses `pods.spec.containers`. The resource can include its group, as in `deployments.apps.spec`. */
function subjectIn(resources: readonly Resource[], text: string): Subject | undefined {
  const [name = '', ...path] = text.split('.')
  const first = findResource(resources, name)
  if (!first) return undefined
  const sameName = preferredOnly(resources).filter(({ plural }) => plural === first.plural)
  const whole = sameName.find((one) => `${text}.`.startsWith(`${resourceName(one)}.`))
  if (!whole) return { resource: first, path }
  return {
    resource: whole,
    path: text
      .slice(resourceName(whole).length + 1)
      .split('.')
      .filter(Boolean),
  }
}

function subjectOf(session: Session, asked: string): Subject | Refusal {
  const text = asked.endsWith('.') ? asked.slice(0, -1) : asked
  const odd = refuse('invalid jsonpath syntax, first node must be field node')
  if (/^\.|[[\]]/.test(text)) return odd
  const known = discover(session, 2)
  if (isRefusal(known)) return known
  if (text.split('.').includes('')) return odd
  const found = subjectIn(known, text)
  if (found) return found
  const again = discoverAgain(session)
  return (
    (isRefusal(again) ? undefined : subjectIn(again, text)) ??
    refuseBare(`the server doesn't have a resource type "${text.split('.')[0]}"`)
  )
}

/** Finds a resource's GroupVersionKind from the operations of its OpenAPI paths. */
function kindServed(document: unknown, { group, version, plural }: Resource): TreeMap | undefined {
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`
  for (const place of [
    plural,
    `${plural}/{name}`,
    `namespaces/{namespace}/${plural}`,
    `namespaces/{namespace}/${plural}/{name}`,
  ])
    for (const method of ['get', 'post', 'put', 'patch', 'delete']) {
      const kind = treeAt(document, 'paths', `${root}/${place}`, method, 'x-kubernetes-group-version-kind')
      if (isMap(kind)) return kind
    }
  return undefined
}

function schemaOf(document: unknown, kind: TreeMap): Schema | undefined {
  const schemas = Object.values((treeAt(document, 'components', 'schemas') ?? {}) as TreeMap)
  const isKind = (schema: Tree): boolean => {
    const kinds = treeAt(schema, 'x-kubernetes-group-version-kind')
    return isList(kinds) && kinds.some((one) => sameTree(one, kind))
  }
  const at = schemas.find(isKind)
  return isMap(at) ? { document, at } : undefined
}

const headText = ({ group, kind, version }: TreeMap): string =>
  `${group ? `GROUP:      ${group}\n` : ''}KIND:       ${kind}\nVERSION:    ${version}\n\n`

/** Renders the field at a path. As upstream, the error for a missing field names the last segment. */
function explained(root: Schema, path: readonly string[], recursive: boolean): string | Refusal {
  let schema: Schema | undefined = root
  for (const name of path) {
    schema = schema && fieldNamed(schema, name)
    if (!schema) return refuse(`field "${path.at(-1)}" does not exist`)
  }
  return (path.length > 0 ? headingText(path.at(-1)!, schema) : '') + schemaText(schema, recursive)
}

function explain({ flags, session }: Invocation, { resource, path }: Subject, index: unknown): Ending {
  const wanted = `${groupVersion(resource)}, Resource=${resource.plural}`
  const address = documentAddress(index, resource.group, resource.version)
  if (!address) return refuse(`couldn't find resource for "${resource.group ? '' : '/'}${wanted}"`)
  const document = openapiDocument(session, address)
  if (isRefusal(document)) return document
  const kind = kindServed(document, resource)
  const schema = kind && schemaOf(document, kind)
  if (!schema) return refuse(`GVR (${resource.group ? '' : '/'}${wanted}) not found in OpenAPI schema`)
  say(session, headText(kind))
  const text = explained(schema, path, flags.on('recursive'))
  if (isRefusal(text)) return text
  say(session, text)
  return undefined
}

function explainAsBefore({ flags, session }: Invocation, { resource, path }: Subject): Ending {
  const document = openapiWhole(session)
  const text = isRefusal(document) ? document : olderText(document, resource, path, flags.on('recursive'))
  if (isRefusal(text)) return text
  say(session, text)
  return undefined
}

function run(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  if (args.length === 0)
    return refuse(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    )
  if (args.length > 1) return refuse('We accept only this format: explain RESOURCE')
  const subject = subjectOf(session, args[0]!)
  if (isRefusal(subject)) return subject
  const format = flags.text('output')
  const apiVersion = flags.text('api-version')
  const resource = { ...subject.resource, ...(apiVersion && splitGroupVersion(apiVersion)) }
  if (format === 'plaintext-openapiv2') return explainAsBefore(invocation, { ...subject, resource })
  const index = openapiIndex(session)
  if (isRefusal(index)) return index
  if (format !== 'plaintext') return refuse(`unrecognized format: ${format}`)
  return explain(invocation, { ...subject, resource }, index)
}

export const explainCommand: Command = {
  name: 'explain',
  usage: 'TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [-o|--output=plaintext|plaintext-openapiv2]',
  short: 'Get documentation for a resource',
  group: 'Basic Commands (Intermediate)',
  help: 'Describe a resource and its fields. Use a path such as pods.spec.containers to describe one field.',
  examples: ['kubectl explain pods.spec.containers', 'kubectl explain deployment.spec --recursive'],
  flags: {
    'api-version': { kind: 'string', help: 'The version of the API to explain.' },
    output: {
      kind: 'string',
      short: 'o',
      default: 'plaintext',
      help: 'Output format: plaintext, plaintext-openapiv2.',
    },
    recursive: { kind: 'bool', short: 'R', help: 'List all nested fields, without descriptions.' },
  },
  run,
}
