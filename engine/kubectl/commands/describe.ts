/**
 * `kubectl describe`: prints a human-readable description of objects, with their Events.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/describe
 */

import { AUTOSCALERS } from '../../api/scale-target.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { DESCRIBERS } from '../describe/describers.ts'
import { alignColumns } from '../describe/format.ts'
import { describeGeneric } from '../describe/generic.ts'
import { resourceFor, resourceName } from '../discovery.ts'
import { aggregateErrors, isKubectlError, isNotFound, type KubectlError, kubectlError, messageOf } from '../errors.ts'
import { ALL_NAMESPACES_FLAG, CHUNK_FLAG, SELECTOR_FLAG } from '../flag-groups.ts'
import {
  FILENAME_FLAGS,
  type FoundObjects,
  findObjects,
  itemsOf,
  listObjects,
  nameAt,
  namespaceOf,
  type Target,
  targetOf,
  targetPath,
} from '../resource-builder.ts'
import { ACCEPT_TYPED, requestObject, type Session, writeStderr, writeStdout } from '../session.ts'

const chunkSizeOf = ({ flags }: Invocation): string | undefined =>
  flags.number('chunk-size') === 0 ? undefined : String(flags.number('chunk-size'))

/** A HorizontalPodAutoscaler is fetched as autoscaling/v2 first, whichever version was requested. */
function fetchObject(session: Session, target: Target, isTyped: boolean): JsonObject | KubectlError {
  const request = { method: 'GET' as const, ...(isTyped && { accept: ACCEPT_TYPED }) }
  const path = targetPath(target)
  if (resourceName(target.resource) !== AUTOSCALERS) return requestObject(session, { ...request, path })
  const [newer, older] = ['v2', 'v1'].map((version) => path.replace(/\/v\d\//, `/${version}/`))
  const object = requestObject(session, { ...request, path: newer! })
  return isKubectlError(object) ? requestObject(session, { ...request, path: older! }) : object
}

/** By default, Events are shown only when a single object is described. */
function describeOne(invocation: Invocation, target: Target, isSingle: boolean): string | KubectlError {
  const { flags, session } = invocation
  const describe = getOwn(DESCRIBERS, resourceName(target.resource))
  const object = fetchObject(session, target, describe !== undefined)
  if (isKubectlError(object)) return object
  const text = (describe ?? describeGeneric)({
    session,
    object: { apiVersion: target.object.apiVersion ?? 'v1', kind: target.resource.kind, ...object } as JsonObject,
    nowUnix: session.client.nowUnix,
    showEvents: flags.isSet('show-events') ? flags.on('show-events') : isSingle,
    chunk: chunkSizeOf(invocation),
  })
  return isKubectlError(text) ? text : alignColumns(text)
}

function printAll(
  invocation: Invocation,
  { targets, errors: lookupErrors }: Pick<FoundObjects, 'targets' | 'errors'>,
): CommandResult {
  const { session } = invocation
  const errors: KubectlError[] = [...lookupErrors]
  const isSingle = targets.length === 1 && lookupErrors.length === 0
  let printed = 0
  for (const target of targets) {
    const text = describeOne(invocation, target, isSingle)
    if (isKubectlError(text)) addUniqueError(errors, text)
    else writeStdout(session, `${printed++ > 0 ? '\n\n' : ''}${text}`)
  }
  if (targets.length === 0 && errors.length === 0) writeStderr(session, noResourcesMessage(invocation))
  return aggregateErrors(errors)
}

/** Adds an error unless one with the same message is present. */
function addUniqueError(errors: KubectlError[], error: KubectlError): void {
  if (!errors.some((one) => messageOf(one) === messageOf(error))) errors.push(error)
}

const noResourcesMessage = ({ flags, session }: Invocation): string =>
  flags.on('all-namespaces') ? 'No resources found\n' : `No resources found in ${namespaceOf(session)} namespace.\n`

/** Falls back to matching by name prefix when no object has the exact name. */
function describeMatchingResources(invocation: Invocation, error: KubectlError): CommandResult {
  const { args, session } = invocation
  const [type, prefix] = args
  const resource = resourceFor(session, type!)
  if (isKubectlError(resource)) return error
  const namespace = resource.namespaced ? namespaceOf(session) : undefined
  const list = listObjects(
    session,
    { resource, namespace, labelSelector: '', fieldSelector: '' },
    {},
    chunkSizeOf(invocation),
  )
  if (isKubectlError(list)) return list
  const found = itemsOf(list, resource).filter((object) => nameAt(object).startsWith(prefix!))
  if (found.length === 0) return error
  for (const object of found) {
    const text = describeOne(invocation, targetOf(resource, object), false)
    if (isKubectlError(text)) return text
    writeStdout(session, `${text}\n`)
  }
  return undefined
}

function run(invocation: Invocation): CommandResult {
  const { args, flags, session } = invocation
  const filenames = flags.list('filename')
  if (args.length === 0 && filenames.length === 0 && !flags.text('kustomize'))
    return kubectlError(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    )
  const found = findObjects(session, {
    args,
    filenames,
    kustomize: flags.text('kustomize'),
    recursive: flags.on('recursive'),
    labelSelector: flags.text('selector'),
    allNamespaces: flags.on('all-namespaces'),
    typeMeansAll: true,
    limit: chunkSizeOf(invocation),
  })
  if (isKubectlError(found)) return found
  const [first] = found.errors
  if (first && isNotFound(first) && args.length === 2 && found.targets.length === 0)
    return describeMatchingResources(invocation, first)
  return printAll(invocation, found)
}

export const describeCommand: Command = {
  name: 'describe',
  usage: '(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)',
  short: 'Show details of a specific resource or group of resources',
  group: 'Troubleshooting and Debugging Commands',
  help: 'Print the configuration, status and recent Events of an object.',
  examples: ['kubectl describe node node-1', 'kubectl describe pod/web', 'kubectl describe pods -l app=web'],
  flags: {
    ...ALL_NAMESPACES_FLAG,
    ...CHUNK_FLAG,
    ...FILENAME_FLAGS('Files, directories or addresses that name the objects.'),
    ...SELECTOR_FLAG,
    'show-events': { kind: 'bool', default: 'true', help: 'Show the Events about the object.' },
  },
  run,
  complete: typeThenNames,
}
