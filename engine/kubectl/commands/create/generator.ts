/**
 * The shared flow of `kubectl create KIND NAME`: parse the name, let a generator build the object from flags, then
 * print it (`--dry-run=client`) or POST it.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/create
 */

import { typedObject } from '../../../api/typed.ts'
import { goJsonOf } from '../../../std/go-value.ts'
import { isMap, type TreeMap } from '../../../std/tree.ts'
import type { Command, Ending, Invocation } from '../../command.ts'
import type { Flags, FlagValues } from '../../flags.ts'
import { connectionOf } from '../../kubeconfig.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix, PRINT_FLAGS, printerFor } from '../../printers/output.ts'
import { isRefusal, messageOf, type Refusal, refuse, usageRefusal } from '../../refusal.ts'
import { ACCEPT_TYPED, ask, type Session } from '../../session.ts'

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

export const VALIDATE_FLAG: Flags = {
  validate: {
    kind: 'string',
    default: 'strict',
    alone: 'strict',
    help: 'How to treat unknown and duplicate fields: "strict" (or true) rejects, "warn" warns, "ignore" (or false) drops them.',
  },
}

export const SAVE_CONFIG_FLAG: Flags = {
  'save-config': { kind: 'bool', help: 'Save the configuration in an annotation for later use by `kubectl apply`.' },
}

export const fieldManagerFlag = (name: string): Flags => ({
  'field-manager': {
    kind: 'string',
    default: name,
    help: 'The field manager name that is recorded as the owner of the fields.',
  },
})

const GENERATOR_FLAGS: Flags = {
  ...DRY_RUN_FLAG,
  ...fieldManagerFlag('kubectl-create'),
  ...PRINT_FLAGS,
  ...SAVE_CONFIG_FLAG,
  ...VALIDATE_FLAG,
}

const DIRECTIVE: Readonly<Record<string, string>> = {
  strict: 'Strict',
  true: 'Strict',
  warn: 'Warn',
  ignore: 'Ignore',
  false: 'Ignore',
}

/** Maps --validate to the `fieldValidation` query parameter. */
export function fieldValidationOf(flags: FlagValues): string | Refusal {
  const option = flags.text('validate')
  return (
    DIRECTIVE[option.toLowerCase()] ??
    refuse(`invalid - validate option "${option}"; must be one of: strict (or true), warn, ignore (or false)`)
  )
}

/** Adds the last-applied-configuration annotation, for --save-config. */
export function withLastApplied(object: TreeMap, keepOrder: boolean): TreeMap {
  const metadata = isMap(object.metadata) ? object.metadata : {}
  const { [LAST_APPLIED]: _old, ...annotations } = isMap(metadata.annotations) ? metadata.annotations : {}
  const bare = { ...object, metadata: { ...metadata, ...(isMap(metadata.annotations) && { annotations }) } }
  const text = `${goJsonOf(bare, { keepOrder })}\n`
  return { ...object, metadata: { ...metadata, annotations: { ...annotations, [LAST_APPLIED]: text } } }
}

/** Requires exactly one NAME argument. */
export const nameOf = ({ args, path, dashAt }: Invocation): string | Refusal => {
  const names = dashAt < 0 ? args : args.slice(0, dashAt)
  return names.length === 1 ? names[0]! : usageRefusal(path, `exactly one NAME is required, got ${names.length}`)
}

export interface Generator {
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  /** The prefix of server errors, such as `failed to create configmap: `. */
  readonly failure?: string
  /** Builds the object, without apiVersion, kind and namespace. */
  readonly object: (invocation: Invocation, name: string, dryRun: DryRun) => TreeMap | Refusal
  /** Upstream checks for an empty name only in some generators and leaves the rest to the server. */
  readonly mayBeNameless?: true
  /** Overrides how the name is read from the arguments. */
  readonly name?: (invocation: Invocation) => string | Refusal
}

export interface GeneratorCommand {
  readonly name: string
  readonly aliases?: readonly string[]
  readonly usage: string
  readonly short: string
  readonly help?: string
  readonly examples?: readonly string[]
  readonly flags: Flags
  readonly generator: Generator
}

const groupPath = (apiVersion: string): string =>
  apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`

function post(
  session: Session,
  generator: Generator,
  object: TreeMap,
  namespace: string,
  query: Record<string, string>,
): TreeMap | Refusal {
  const scope = generator.namespaced ? `/namespaces/${namespace}` : ''
  const path = `${groupPath(generator.apiVersion)}${scope}/${generator.plural}`
  const created = ask(session, {
    method: 'POST',
    path,
    query,
    accept: ACCEPT_TYPED,
    contentType: 'application/json',
    body: object,
  })
  if (!isRefusal(created) || !generator.failure) return created
  return refuse(generator.failure + messageOf(created))
}

function namespaceIn(object: TreeMap, namespace: string | undefined): TreeMap {
  if (!namespace) return object
  const metadata = isMap(object.metadata) ? object.metadata : {}
  return { ...object, metadata: { ...metadata, namespace } }
}

function run(invocation: Invocation, generator: Generator): Ending {
  const { flags, session } = invocation
  const name = (generator.name ?? nameOf)(invocation)
  if (isRefusal(name)) return name
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const printer = printerFor(session, flags, { keepOrder: true, operation: `created${dryRunSuffix(dryRun)}` })
  if (isRefusal(printer)) return printer
  const fieldValidation = fieldValidationOf(flags)
  if (isRefusal(fieldValidation)) return fieldValidation
  if (name === '' && !generator.mayBeNameless) return refuse('name must be specified')
  const made = generator.object(invocation, name, dryRun)
  if (isRefusal(made)) return made
  const connection = connectionOf(session.client, session.flags)
  const namespace = isRefusal(connection) ? 'default' : connection.namespace
  const named = namespaceIn(made, generator.namespaced && flags.given('namespace') ? namespace : undefined)
  const typed = typedObject({ apiVersion: generator.apiVersion, kind: generator.kind, ...named })
  const object = flags.on('save-config') ? withLastApplied(typed, true) : typed
  if (dryRun === 'client') return printer.print(typedObject(object))
  const query = { ...(dryRun === 'server' && { dryRun: 'All' }), ...managerOf(flags), fieldValidation }
  const created = post(session, generator, object, namespace, query)
  return isRefusal(created)
    ? created
    : printer.print(typedObject({ ...created, apiVersion: generator.apiVersion, kind: generator.kind }))
}

export const managerOf = (flags: FlagValues): { readonly fieldManager?: string } =>
  flags.text('field-manager') ? { fieldManager: flags.text('field-manager') } : {}

/** Builds a `create` subcommand from a generator. */
export const generatorCommand = ({ generator, flags, ...rest }: GeneratorCommand): Command => ({
  ...rest,
  flags: { ...GENERATOR_FLAGS, ...flags },
  run: (invocation) => run(invocation, generator),
})

/** Parses like Go's strconv.ParseUint, with the same error messages. */
export function parseUint(text: string, limit: number): number | Refusal {
  if (!/^\d+$/.test(text)) return refuse(`strconv.ParseUint: parsing "${text}": invalid syntax`)
  return Number(text) > limit ? refuse(`strconv.ParseUint: parsing "${text}": value out of range`) : Number(text)
}

/** Parses an IntOrString. */
export const intOrText = (text: string): number | string => (/^[+-]?\d+$/.test(text) ? Number(text) : text)
