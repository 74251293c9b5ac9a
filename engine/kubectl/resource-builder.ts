/**
 * The resource builder: resolves arguments and flags such as `pods web`, `deploy/web svc/web`, `-f app.yaml`, `-l
 * app=web` and `--all` into the objects that a command operates on.
 *
 * Upstream: staging/src/k8s.io/cli-runtime/pkg/resource/builder.go
 */

import { type Labels, matchesLabels } from '../api/selector.ts'
import { isSelectorError, parseSelector } from '../api/selector-parser.ts'
import { isBuiltIn } from '../api/typed.ts'
import { goQuote } from '../std/go-text.ts'
import { type JsonObject, jsonAtPath, jsonTextAt, withJsonAtPath } from '../std/json-value.ts'
import { lazyPart } from '../std/part.ts'
import { expandCategory, pathOf, type Resource, resourceFor, resourceForKind } from './discovery.ts'
import { isKubectlError, isNotFound, type KubectlError, kubectlError, messageOf, withContext } from './errors.ts'
import type { Flags, FlagValues } from './flags.ts'
import {
  type DocumentValidator,
  type Manifest,
  type Manifests,
  readManifests,
  readStream,
  validateTypeMeta,
} from './manifests.ts'
import { withPlantedMistake } from './planted-mistake.ts'
import { connectionOfSession, type RestRequest, requestObject, type Session } from './session.ts'

const kustomize = lazyPart<typeof import('./kustomize/build.ts')>('extras')

/**
 * One object that a command operates on, like upstream's resource.Info. With --local, `resource` is guessed from the
 * kind.
 */
export interface Target {
  readonly resource: Resource
  readonly name: string
  /** Empty for cluster-scoped objects. */
  readonly namespace: string
  /** The file that it was read from. Empty if it was named in an argument. */
  readonly source: string
  readonly object: JsonObject
}

/** A list request for one resource type, with optional selectors. */
export interface ListRequest {
  readonly resource: Resource
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined
  readonly labelSelector: string
  readonly fieldSelector: string
}

export type TargetPlan =
  | {
      readonly kind: 'targets'
      readonly targets: readonly Target[]
      readonly errors: readonly KubectlError[]
      /** Whether the arguments name a single item: one name, or one file regardless of its content. */
      readonly single: boolean
      readonly fromFiles: boolean
    }
  | { readonly kind: 'listings'; readonly listings: readonly ListRequest[] }

export interface TargetOptions {
  readonly args: readonly string[]
  readonly filenames?: readonly string[]
  readonly kustomize?: string
  readonly recursive?: boolean
  readonly labelSelector?: string
  readonly fieldSelector?: string
  readonly all?: boolean
  readonly allNamespaces?: boolean
  /** A bare type selects all its objects, as in `kubectl get pods` but not `kubectl delete pods`. */
  readonly typeMeansAll?: boolean
  /** The command supplies the type, so it is not expanded as a category. */
  readonly typeIsKnown?: true
  /** The type of arguments that have none, such as `pods` in `kubectl logs web`. */
  readonly defaultType?: string
  /** Do not contact the server. */
  readonly local?: boolean
  readonly check?: DocumentValidator
  /** If set, selecting multiple objects fails with this message. */
  readonly bulkError?: string
}

const MISSING_RESOURCE = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`

const MISSING_LOCAL = `you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`

const NO_SEPARATE_TYPE =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"

export const FILENAME_FLAGS = (help: string): Flags => ({
  filename: { kind: 'stringSlice', short: 'f', help },
  kustomize: {
    kind: 'string',
    short: 'k',
    help: 'A directory with a kustomization to build; not together with -f or -R.',
  },
  recursive: { kind: 'bool', short: 'R', help: 'Read the directories of -f with all that is below them.' },
})

/** The arguments, classified into types, names and type/name pairs. */
interface ResourceArgs {
  readonly types: readonly string[]
  readonly names: readonly string[]
  readonly pairs: readonly (readonly [type: string, name: string])[]
}

function parseTypeName(arg: string): readonly [string, string] | KubectlError {
  const parts = arg.split('/')
  if (parts.length > 2) return kubectlError('arguments in resource/name form may not have more than one slash')
  const [type = '', name = ''] = parts
  if (!type || !name) return kubectlError('arguments in resource/name form must have a single resource and name')
  return [type, name]
}

function parseTypeNames(parsedArgs: readonly string[]): ResourceArgs | KubectlError {
  const pairs: (readonly [string, string])[] = []
  for (const arg of parsedArgs) {
    const pair = parseTypeName(arg)
    if (isKubectlError(pair)) return pair
    pairs.push(pair)
  }
  return { types: [], names: [], pairs }
}

const splitTypes = (arg: string): readonly string[] => arg.split(',')

function expandCategories(session: Session, arg: string): readonly string[] {
  const types = splitTypes(arg).flatMap((type) => {
    const members = expandCategory(session, type)
    return members === undefined || isKubectlError(members) ? [type] : members
  })
  return [...new Set(types)]
}

function parseResourceArgs(
  session: Session,
  args: readonly string[],
  { defaultType, typeIsKnown }: TargetOptions,
): ResourceArgs | KubectlError {
  if (args.length === 0) return { types: [], names: [], pairs: [] }
  const slashed = args.filter((arg) => arg.includes('/')).length
  if (defaultType !== undefined) return parseNamesWithDefaultType(args, defaultType)
  const multiple = args.length >= 2 && !args[0]!.includes('/') ? splitTypes(args[0]!) : []
  if (multiple.length > 1)
    return parseTypeNames(multiple.flatMap((type) => args.slice(1).map((name) => `${type}/${name}`)))
  if (slashed === args.length) return parseTypeNames(args)
  if (slashed > 0) return kubectlError(NO_SEPARATE_TYPE)
  const types = typeIsKnown ? [args[0]!] : expandCategories(session, args[0]!)
  return { types, names: args.slice(1), pairs: [] }
}

/** Parses `web` or `deploy/web`, using the default type where none is given. */
function parseNamesWithDefaultType(args: readonly string[], defaultType: string): ResourceArgs | KubectlError {
  return parseTypeNames(args.map((arg) => (arg.includes('/') ? arg : `${defaultType}/${arg}`)))
}

/** The values of -f, -k and -R. */
export const filenameOptionsOf = (flags: FlagValues): Pick<TargetOptions, 'filenames' | 'kustomize' | 'recursive'> => ({
  filenames: flags.list('filename'),
  kustomize: flags.text('kustomize'),
  recursive: flags.on('recursive'),
})

const hasSelector = (options: TargetOptions): boolean => Boolean(options.labelSelector || options.fieldSelector)

/** Resolves the arguments into named objects or list requests. It uses discovery but fetches no objects. */
export function planTargets(session: Session, options: TargetOptions): TargetPlan | KubectlError {
  const filenames = options.filenames ?? []
  const fromFiles = filenames.length > 0 || Boolean(options.kustomize)
  if (filenames.length > 0 && options.kustomize) return kubectlError('only one of -f or -k can be specified')
  if (options.kustomize && options.recursive) return kubectlError("the -k flag can't be used with -f or -R")
  if (options.local && !fromFiles && options.args.length >= 0) return kubectlError(MISSING_LOCAL)
  const parsedArgs = parseResourceArgs(session, options.args, options)
  if (isKubectlError(parsedArgs)) return parsedArgs
  if (options.all && hasSelector(options))
    return kubectlError("setting 'all' parameter but found a non empty selector. ")
  if (fromFiles) return planFiles(session, options, parsedArgs)
  const selects =
    hasSelector(options) ||
    options.all ||
    (options.typeMeansAll && parsedArgs.types.length > 0 && parsedArgs.names.length === 0)
  if (selects && options.bulkError) return kubectlError(options.bulkError)
  if (selects) return planListings(session, options, parsedArgs)
  return planNamed(session, options, parsedArgs)
}

function planListings(session: Session, options: TargetOptions, parsedArgs: ResourceArgs): TargetPlan | KubectlError {
  if (parsedArgs.names.length > 0) return kubectlError('name cannot be provided when a selector is specified')
  if (parsedArgs.pairs.length > 0)
    return kubectlError('selectors and the all flag cannot be used when passing resource/name arguments')
  if (parsedArgs.types.length === 0) return kubectlError('at least one resource must be specified to use a selector')
  const connection = connectionOfSession(session)
  const listings: ListRequest[] = []
  for (const type of parsedArgs.types) {
    const resource = resourceFor(session, type)
    if (isKubectlError(resource)) return resource
    if (isKubectlError(connection)) return connection
    listings.push({
      resource,
      namespace: options.allNamespaces || !resource.namespaced ? undefined : connection.namespace,
      labelSelector: options.labelSelector ?? '',
      fieldSelector: options.fieldSelector ?? '',
    })
  }
  return { kind: 'listings', listings }
}

function planNamed(session: Session, options: TargetOptions, parsedArgs: ResourceArgs): TargetPlan | KubectlError {
  const pairs = [...parsedArgs.pairs, ...parsedArgs.names.map((name) => [parsedArgs.types[0]!, name] as const)]
  if (pairs.some(([, name]) => name === '')) return kubectlError('resource name may not be empty')
  if (pairs.length === 0) {
    if (parsedArgs.types.length === 0) return kubectlError(MISSING_RESOURCE)
    for (const type of parsedArgs.types) {
      const resource = resourceFor(session, type)
      if (isKubectlError(resource)) return resource
    }
    return kubectlError('resource(s) were provided, but no name was specified')
  }
  const connection = connectionOfSession(session)
  const targets: Target[] = []
  for (const [type, name] of pairs) {
    const resource = resourceFor(session, type)
    if (isKubectlError(resource)) return resource
    if (isKubectlError(connection)) return connection
    if (options.allNamespaces && resource.namespaced)
      return kubectlError('a resource cannot be retrieved by name across all namespaces')
    targets.push({ resource, name, namespace: resource.namespaced ? connection.namespace : '', source: '', object: {} })
  }
  return { kind: 'targets', targets, errors: [], single: pairs.length === 1, fromFiles: false }
}

function readKustomized(
  session: Session,
  directory: string,
  check: DocumentValidator = () => undefined,
): Manifests | KubectlError {
  const text = kustomize().buildKustomization(session, directory)
  return isKubectlError(text) ? text : readStream(text, directory, check)
}

/** Filters the objects from manifests by a label selector. */
function filterBySelector(text: string | undefined, targets: readonly Target[]): readonly Target[] | KubectlError {
  if (!text) return targets
  const selector = parseSelector(text)
  if (isSelectorError(selector)) return kubectlError(selector.error)
  return targets.filter(({ object }) => matchesLabels(selector, jsonAtPath(object, 'metadata', 'labels') as Labels))
}

function planFiles(session: Session, options: TargetOptions, parsedArgs: ResourceArgs): TargetPlan | KubectlError {
  if (parsedArgs.types.length > 0)
    return kubectlError(
      'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    )
  if (parsedArgs.pairs.length > 0)
    return kubectlError('resource/name arguments cannot be provided when a path is specified')
  const filenames = options.filenames ?? []
  const read = options.kustomize
    ? readKustomized(session, options.kustomize, options.check)
    : readManifests(session.client, filenames, {
        recursive: options.recursive ?? false,
        ...(options.check && { check: options.check }),
      })
  // A kustomize error is reported like an unreadable file.
  if (isKubectlError(read) && options.kustomize)
    return { kind: 'targets', targets: [], errors: [read], single: false, fromFiles: true }
  if (isKubectlError(read)) return read
  const targets: Target[] = []
  const errors: KubectlError[] = [...read.errors]
  for (const manifest of withPlantedMistake(session.client, read.manifests)) {
    const target = options.local ? localTarget(manifest) : mapManifest(session, manifest)
    if (isKubectlError(target)) errors.push(target)
    else targets.push(target)
  }
  const selected = filterBySelector(options.labelSelector, targets)
  if (isKubectlError(selected)) return selected
  if (targets.length > 0) session.state.hasSelected ||= selected.length > 0
  const files = new Set(read.manifests.map(({ source }) => source))
  const single = files.size === 1 && filenames.length < 2 && filenames[0] !== '-'
  return { kind: 'targets', targets: selected, errors, single, fromFiles: true }
}

/** Guesses a resource from its kind, without discovery. */
export function guessResource(object: JsonObject): Resource {
  const apiVersion = jsonTextAt(object, 'apiVersion')
  const slash = apiVersion.indexOf('/')
  const kind = jsonTextAt(object, 'kind')
  const singular = kind.toLowerCase()
  const plural = /(s|x|ch)$/.test(singular)
    ? `${singular}es`
    : singular.endsWith('y')
      ? `${singular.slice(0, -1)}ies`
      : `${singular}s`
  return {
    group: slash < 0 ? '' : apiVersion.slice(0, slash),
    version: apiVersion.slice(slash + 1),
    plural,
    singular,
    kind,
    namespaced: true,
    shortNames: [],
    categories: [],
    verbs: [],
    subresources: [],
  }
}

const localTarget = ({ object, source }: Manifest): Target => ({
  resource: guessResource(object),
  name: jsonTextAt(object, 'metadata', 'name'),
  namespace: jsonTextAt(object, 'metadata', 'namespace'),
  source,
  object,
})

function mapManifest(session: Session, { object, source }: Manifest): Target | KubectlError {
  const apiVersion = jsonTextAt(object, 'apiVersion')
  const kind = jsonTextAt(object, 'kind')
  const name = jsonTextAt(object, 'metadata', 'name')
  const named = jsonTextAt(object, 'metadata', 'namespace')
  const resource = resourceForKind(session, apiVersion, kind)
  if (isKubectlError(resource)) return unrecognized(session, resource, source)
  if (!resource)
    return kubectlError(
      `resource mapping not found for name: ${goQuote(name)} namespace: ${goQuote(named)} from ${goQuote(source)}: no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}\nensure CRDs are installed first`,
    )
  const connection = connectionOfSession(session)
  if (isKubectlError(connection)) return connection
  if (!resource.namespaced) return { resource, name, namespace: '', source, object }
  if (named && session.flags.isSet('namespace') && named !== connection.namespace)
    return kubectlError(
      `the namespace from the provided object ${goQuote(named)} does not match the namespace ${goQuote(connection.namespace)}. You must pass '--namespace=${named}' to perform this operation.`,
    )
  const namespace = named || connection.namespace
  return {
    resource,
    name,
    namespace,
    source,
    object: withJsonAtPath(object, ['metadata', 'namespace'], namespace) as JsonObject,
  }
}

const unrecognized = (_session: Session, error: KubectlError, source: string): KubectlError =>
  error.origin === 'network' ? kubectlError(`unable to recognize ${goQuote(source)}: ${messageOf(error)}`) : error

export const targetPath = ({ resource, namespace, name }: Target, subresource?: string): string =>
  pathOf(resource, namespace || undefined, name, subresource)

/** Fetches an object. If it is not found and its namespace is also missing, returns the namespace's error. */
export function getTarget(
  session: Session,
  target: Target,
  requestOptions: Partial<RestRequest> = {},
  subresource?: string,
): JsonObject | KubectlError {
  if (target.name === '') return kubectlError('resource name may not be empty')
  const object = requestObject(session, { method: 'GET', path: targetPath(target, subresource), ...requestOptions })
  const { namespace } = target
  if (!isKubectlError(object) || !isNotFound(object) || namespace === '' || namespace === 'default') return object
  const namespaceResult = requestObject(session, {
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}`,
    ...requestOptions,
  })
  return isKubectlError(namespaceResult) && isNotFound(namespaceResult) ? namespaceResult : object
}

export const DEFAULT_CHUNK_SIZE = '500'

/** Fetches all pages of a list. */
export function listObjects(
  session: Session,
  listing: ListRequest,
  requestOptions: Partial<RestRequest> = {},
  limit?: string,
): JsonObject | KubectlError {
  const query = {
    ...(listing.fieldSelector && { fieldSelector: listing.fieldSelector }),
    ...(listing.labelSelector && { labelSelector: listing.labelSelector }),
    ...(limit && { limit }),
  }
  let combined: JsonObject | undefined
  for (let next: string | undefined; ;) {
    const page = requestObject(session, {
      method: 'GET',
      path: pathOf(listing.resource, listing.namespace),
      ...requestOptions,
      query: { ...(next && { continue: next }), ...query, ...requestOptions.query },
    })
    if (isKubectlError(page)) return listError(page, listing)
    if (listing.labelSelector) session.state.hasSelected ||= Array.isArray(page.items) && page.items.length > 0
    combined = combined ? joinPages(combined, page) : page
    next = jsonTextAt(page, 'metadata', 'continue') || undefined
    if (next === undefined) return combined
  }
}

/** Adds the resource and selectors to a list error. */
function listError(error: KubectlError, { resource, labelSelector, fieldSelector }: ListRequest): KubectlError {
  if (error.origin !== 'server' || (error.status.reason !== 'NotFound' && error.status.reason !== 'BadRequest'))
    return error
  const { group, version, plural } = resource
  const name = goQuote(`${group ? `${group}/` : '/'}${version}, Resource=${plural}`)
  if (!labelSelector && !fieldSelector) return withContext(error, `Unable to list ${name}: `)
  return withContext(
    error,
    `Unable to find ${name} that match label selector ${goQuote(labelSelector)}, field selector ${goQuote(fieldSelector)}: `,
  )
}

const joinPages = (combined: JsonObject, page: JsonObject): JsonObject => {
  const part = 'rows' in combined ? 'rows' : 'items'
  const items = [
    ...((combined[part] as readonly JsonObject[] | null) ?? []),
    ...((page[part] as readonly JsonObject[] | null) ?? []),
  ]
  return { ...combined, metadata: page.metadata!, [part]: items }
}

/** The objects of a list, each with its apiVersion and kind. */
export function itemsOf(list: JsonObject, resource: Resource): readonly JsonObject[] {
  const apiVersion = resource.group ? `${resource.group}/${resource.version}` : resource.version
  const items = (list.items as readonly JsonObject[] | null | undefined) ?? []
  return items.map((item) => ({ apiVersion, kind: resource.kind, ...item }))
}

export const targetOf = (resource: Resource, object: JsonObject, source = ''): Target => ({
  resource,
  name: jsonTextAt(object, 'metadata', 'name'),
  namespace: jsonTextAt(object, 'metadata', 'namespace'),
  source,
  object,
})

export interface FoundObjects {
  readonly targets: readonly Target[]
  readonly errors: readonly KubectlError[]
  readonly single: boolean
}

interface FindOptions extends TargetOptions {
  readonly latest?: boolean
  readonly requestOptions?: Partial<RestRequest>
  readonly limit?: string | undefined
}

/** Like `findObjects`, for commands that decode into typed objects. Custom resources are rejected. */
export function findTypedObjects(session: Session, options: FindOptions): FoundObjects | KubectlError {
  const found = findObjects(session, { check: validateTypeMeta, ...options })
  const unregistered = isKubectlError(found) ? undefined : found.targets.find(({ object }) => !isBuiltIn(object))
  if (!unregistered) return found
  const { source, object } = unregistered
  const prefix = source && `unable to decode ${goQuote(source)}: `
  return kubectlError(
    `${prefix}no kind ${goQuote(String(object.kind))} is registered for version ${goQuote(String(object.apiVersion))} in scheme "pkg/runtime/scheme.go:111"`,
  )
}

/** Fetches named objects and expands lists. Objects from files are not fetched unless `latest` is set. */
export function findObjects(session: Session, options: FindOptions): FoundObjects | KubectlError {
  const plan = planTargets(session, options)
  if (isKubectlError(plan)) return plan
  const targets: Target[] = []
  const errors: KubectlError[] = plan.kind === 'targets' ? [...plan.errors] : []
  if (plan.kind === 'listings') {
    for (const listing of plan.listings) {
      const list = listObjects(session, listing, options.requestOptions, options.limit)
      if (isKubectlError(list)) errors.push(list)
      else targets.push(...itemsOf(list, listing.resource).map((object) => targetOf(listing.resource, object)))
    }
    return { targets, errors, single: false }
  }
  for (const target of plan.targets) {
    const object =
      plan.fromFiles && !options.latest ? target.object : getTarget(session, target, options.requestOptions)
    if (isKubectlError(object)) errors.push(object)
    else targets.push({ ...target, object })
  }
  return { targets, errors, single: plan.single }
}

export interface VisitOptions {
  /** Fetch the live object even if it comes from a file. */
  readonly latest?: boolean
  readonly requestOptions?: Partial<RestRequest>
  readonly limit?: string | undefined
  /** Do not fetch named objects. */
  readonly local?: boolean
}

/** Visits the objects in order. Each is processed before the next is fetched. */
export function visitObjects(
  session: Session,
  plan: TargetPlan,
  options: VisitOptions,
  visit: (target: Target) => KubectlError | undefined,
): readonly KubectlError[] {
  const errors: KubectlError[] = plan.kind === 'targets' ? [...plan.errors] : []
  const collect = (error: KubectlError | undefined): void => void (error && errors.push(error))
  for (const listing of plan.kind === 'listings' ? plan.listings : []) {
    const list = listObjects(session, listing, options.requestOptions, options.limit)
    if (isKubectlError(list)) collect(list)
    else for (const object of itemsOf(list, listing.resource)) collect(visit(targetOf(listing.resource, object)))
  }
  for (const target of plan.kind === 'targets' ? plan.targets : []) {
    const needsFetch = options.latest || (plan.kind === 'targets' && !plan.fromFiles)
    const object = needsFetch && !options.local ? getTarget(session, target, options.requestOptions) : target.object
    collect(isKubectlError(object) ? object : visit({ ...target, object }))
  }
  return errors
}

/** The effective namespace of the command. */
export function namespaceOf(session: Session): string {
  const connection = connectionOfSession(session)
  return isKubectlError(connection) ? session.flags.text('namespace') || 'default' : connection.namespace
}

export const nameAt = (object: JsonObject): string => jsonTextAt(object, 'metadata', 'name')
