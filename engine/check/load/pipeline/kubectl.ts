/** Reads the `kubectl` commands that apply or create something. */

import { GLOBAL_FLAGS } from '../../../kubectl/global-flags.ts'
import { ONLY_IMAGES, type Reach } from '../../model/findings/doubt.ts'
import { apply } from './apply.ts'
import { type Arguments, flagValue, flagValues, hasFlag, namesWithValue, parseArguments } from './arguments.ts'
import { CREATED_KINDS, objectOutput, recordObjects } from './created-objects.ts'
import { doubtEarlierCommands } from './jobs.ts'
import { build, buildTo, KUSTOMIZE_FLAGS_WITH_VALUE } from './kustomize.ts'
import { asEdited, contentsOf } from './outputs.ts'
import { type Call, doubting, type Output, textOutput, UNKNOWN_ARGUMENT } from './reading.ts'
import { flagDoubts, KUBECTL_FLAGS } from './understood.ts'
import { noteArguments } from './unknown-steps.ts'
import { hasUnknown, knownName, withDefaults } from './unknowns.ts'

const TAKES_VALUE: readonly string[] = [
  ...namesWithValue(GLOBAL_FLAGS),
  ...KUSTOMIZE_FLAGS_WITH_VALUE,
  ...'f filename k kustomize o output l selector field-manager timeout prune-allowlist type image port name'.split(' '),
  ...'from-literal from-file from-env-file cert key role clusterrole serviceaccount group verb resource'.split(' '),
  ...'docker-server docker-username docker-password docker-email tcp from p patch patch-file replicas'.split(' '),
]

/** The namespace that `kubectl config set-context` has chosen is kept with the variables, under a name that none can have. */
const CONTEXT_NAMESPACE = 'namespace of the context'

export const namespaceOf = ({ shell }: Call, parsed: Arguments): string | undefined =>
  flagValue(parsed, 'n', 'namespace') ?? shell.variables.get(CONTEXT_NAMESPACE)

function inputsOf(call: Call, parsed: Arguments, name: string): readonly Output[] {
  const paths = flagValues(parsed, 'f', 'filename').flatMap((list) => list.split(','))
  return [
    ...paths.flatMap((path) => contentsOf(call, path)),
    ...flagValues(parsed, 'k', 'kustomize').flatMap((path) => build(call, name, path)),
  ]
}

function createdBy(call: Call, parsed: Arguments, [verb, ...operands]: readonly string[]): readonly Output[] {
  const namespace = namespaceOf(call, parsed)
  if (verb === 'new-project') return objectOutput(call, 'Namespace', operands[0])
  if (verb === 'expose')
    return objectOutput(call, 'Service', flagValue(parsed, 'name') ?? operands.at(-1)?.split('/').at(-1), namespace)
  const kind = CREATED_KINDS.get(operands[0] ?? '') ?? ''
  return objectOutput(call, kind, operands[kind === 'Secret' || kind === 'Service' ? 2 : 1], namespace)
}

/** The output of a command that prints objects which come from no source of the repository. */
const NO_SOURCE = textOutput('')

function readCreate(call: Call, parsed: Arguments, operands: readonly string[]): readonly Output[] {
  const objects = createdBy(call, parsed, operands)
  if (!hasFlag(parsed, 'dry-run')) recordObjects(call, objects)
  return objects.length > 0 ? objects : NO_SOURCE
}

function readWithInput(call: Call, parsed: Arguments, verb: string): readonly Output[] {
  const name = `kubectl ${verb}`
  if (/^(?:set|patch|label|annotate|process)$/.test(verb)) return asEdited(call, inputsOf(call, parsed, name))
  if (!/^(?:apply|create|replace|diff)$/.test(verb)) return []
  const inputs = inputsOf(call, parsed, name)
  const isDryRun = verb === 'diff' || hasFlag(parsed, 'dry-run')
  const isRecursive = hasFlag(parsed, 'R', 'recursive')
  const flag = flagValue(parsed, 'n', 'namespace')
  // The default of a variable may never be used.
  const requiresNamespace = flag !== undefined && !hasUnknown(flag)
  const doubts = flagDoubts(call, parsed, KUBECTL_FLAGS)
  apply(call, inputs, { name, namespace: namespaceOf(call, parsed), requiresNamespace, doubts, isDryRun, isRecursive })
  return isDryRun ? inputs : []
}

/** The subcommands that change objects in the cluster, as `kubectl set image` does after `kubectl apply`. */
const CHANGES_OBJECTS = /^(?:set|patch|scale|edit|label|annotate)$/

/** Those that are read, or that change neither files nor the objects that were applied. */
const KNOWN_SUBCOMMAND =
  /^(?:apply|create|replace|diff|kustomize|expose|new-project|process|config|get|describe|delete|wait|rollout|logs|exec|run|port-forward|version|cluster-info|auth|top|login)$/

/**
 * What a later command such as `kubectl set image` can change: only the object that it names, and only once that has been applied. So it
 * cannot repair an error for which the API server rejects the object.
 *
 * The operands are `TYPE/NAME` or `TYPE NAME`, and then settings such as `web=shop:2`. Without a name, a flag selects the objects.
 */
function changeReach(verb: string, operands: readonly string[]): Reach {
  const targets = operands.slice(verb === 'set' ? 1 : 0).filter((operand) => !/=|-$/.test(operand))
  const [resource = '', ...names] = targets.flatMap((target) => target.split('/'))
  return {
    only: 'applied-objects',
    ...(names.length <= 1 && /^(?!all$)[a-z]+$/.test(resource) && { resource }),
    ...(names.length > 0 && names.every((name) => knownName(name) === name) && { names }),
    ...(verb === 'set' && operands[0] === 'image' && ONLY_IMAGES),
    ...(verb === 'scale' && { fields: [['replicas:']] }),
  }
}

function readSubcommand(call: Call, parsed: Arguments, verb: string, rest: readonly string[]): readonly Output[] {
  const hasInput = flagValue(parsed, 'f', 'filename', 'k', 'kustomize') !== undefined
  if (CHANGES_OBJECTS.test(verb) && !hasFlag(parsed, 'local', 'dry-run'))
    doubtEarlierCommands(call, `kubectl ${verb} changes objects after they are applied`, changeReach(verb, rest))
  if (hasInput || (verb === 'apply' && rest.some(hasUnknown))) return readWithInput(call, parsed, verb)
  if (verb === 'kustomize') return buildTo(call, 'kubectl kustomize', rest, parsed)
  if (/^(?:create|expose|new-project)$/.test(verb)) return readCreate(call, parsed, [verb, ...rest])
  const namespace = verb === 'config' && rest[0] === 'set-context' ? flagValue(parsed, 'namespace') : undefined
  if (namespace) call.shell.variables.set(CONTEXT_NAMESPACE, namespace)
  return verb === 'get' && /^(?:yaml|json)$/.test(flagValue(parsed, 'o', 'output') ?? '') ? NO_SOURCE : []
}

export function readKubectl(outer: Call): readonly Output[] {
  const parsed = parseArguments(outer.words.slice(1), TAKES_VALUE)
  const operands = parsed.operands.map(withDefaults)
  // Variables and the values of unknown flags come before the subcommand. If there is nothing but variables, one may be `apply`.
  const start = operands.findIndex((operand) => KNOWN_SUBCOMMAND.test(operand) || CHANGES_OBJECTS.test(operand))
  if (start < 0 && !operands.every(hasUnknown)) {
    noteArguments(outer)
    return []
  }
  const verb = operands[start] ?? 'apply'
  const rest = start < 0 ? [] : parsed.operands.slice(start + 1)
  const call = start !== 0 || (rest.length > 0 && verb !== 'kustomize') ? doubting(outer, UNKNOWN_ARGUMENT) : outer
  return readSubcommand(call, parsed, verb, rest)
}
