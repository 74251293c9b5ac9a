/**
 * The shared flow of `kubectl create KIND NAME`: parse the name, let a generator build the object from flags, then
 * print it (`--dry-run=client`) or POST it.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/create
 */

import { typedObject } from '../../../api/typed.ts'
import { isMap, type JsonObject } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import type { Command, CommandResult, Invocation } from '../../command.ts'
import { isKubectlError, type KubectlError, kubectlError, messageOf, usageError } from '../../errors.ts'
import type { Flags, FlagValues } from '../../flags.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix, PRINT_FLAGS, printerFor } from '../../printers/output.ts'
import { ACCEPT_TYPED, connectionOfSession, requestObject, type Session } from '../../session.ts'
import { withLastApplied } from '../apply/configuration.ts'

export const VALIDATE_FLAG: Flags = {
  validate: {
    kind: 'string',
    default: 'strict',
    noOptDefault: 'strict',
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
export function fieldValidationOf(flags: FlagValues): string | KubectlError {
  const option = flags.text('validate')
  return (
    getOwn(DIRECTIVE, option.toLowerCase()) ??
    kubectlError(`invalid - validate option "${option}"; must be one of: strict (or true), warn, ignore (or false)`)
  )
}

/** Requires exactly one NAME argument. */
export const nameOf = ({ args, path, dashAt }: Invocation): string | KubectlError => {
  const names = dashAt < 0 ? args : args.slice(0, dashAt)
  return names.length === 1 ? names[0]! : usageError(path, `exactly one NAME is required, got ${names.length}`)
}

export interface Generator {
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  /** The prefix of server errors, such as `failed to create configmap: `. */
  readonly failure?: string
  /** Builds the object, without apiVersion, kind and namespace. */
  readonly object: (invocation: Invocation, name: string, dryRun: DryRun) => JsonObject | KubectlError
  /** Upstream checks for an empty name only in some generators and leaves the rest to the server. */
  readonly allowsEmptyName?: true
  /** Overrides how the name is read from the arguments. */
  readonly name?: (invocation: Invocation) => string | KubectlError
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
  object: JsonObject,
  namespace: string,
  query: Record<string, string>,
): JsonObject | KubectlError {
  const scope = generator.namespaced ? `/namespaces/${namespace}` : ''
  const path = `${groupPath(generator.apiVersion)}${scope}/${generator.plural}`
  const created = requestObject(session, {
    method: 'POST',
    path,
    query,
    accept: ACCEPT_TYPED,
    contentType: 'application/json',
    body: object,
  })
  if (!isKubectlError(created) || !generator.failure) return created
  return kubectlError(generator.failure + messageOf(created))
}

function withNamespace(object: JsonObject, namespace: string | undefined): JsonObject {
  if (!namespace) return object
  const metadata = isMap(object.metadata) ? object.metadata : {}
  return { ...object, metadata: { ...metadata, namespace } }
}

function run(invocation: Invocation, generator: Generator): CommandResult {
  const { flags, session } = invocation
  const name = (generator.name ?? nameOf)(invocation)
  if (isKubectlError(name)) return name
  const dryRun = dryRunOf(session, flags)
  if (isKubectlError(dryRun)) return dryRun
  const printer = printerFor(session, flags, { keepOrder: true, operation: `created${dryRunSuffix(dryRun)}` })
  if (isKubectlError(printer)) return printer
  const fieldValidation = fieldValidationOf(flags)
  if (isKubectlError(fieldValidation)) return fieldValidation
  if (name === '' && !generator.allowsEmptyName) return kubectlError('name must be specified')
  const generated = generator.object(invocation, name, dryRun)
  if (isKubectlError(generated)) return generated
  const connection = connectionOfSession(session)
  const namespace = isKubectlError(connection) ? 'default' : connection.namespace
  const named = withNamespace(generated, generator.namespaced && flags.isSet('namespace') ? namespace : undefined)
  const typed = typedObject({ apiVersion: generator.apiVersion, kind: generator.kind, ...named })
  // The real `kubectl create service` accepts --save-config, but never reads it.
  const object = flags.on('save-config') && typed.kind !== 'Service' ? withLastApplied(typed, true) : typed
  if (dryRun === 'client') return printer.print(typedObject(object))
  const query = { ...(dryRun === 'server' && { dryRun: 'All' }), ...managerOf(flags), fieldValidation }
  const created = post(session, generator, object, namespace, query)
  return isKubectlError(created)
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
export function parseUint(text: string, limit: number): number | KubectlError {
  if (!/^\d+$/.test(text)) return kubectlError(`strconv.ParseUint: parsing "${text}": invalid syntax`)
  return Number(text) > limit ? kubectlError(`strconv.ParseUint: parsing "${text}": value out of range`) : Number(text)
}

/** Parses an IntOrString. */
export const parseIntOrString = (text: string): number | string => (/^[+-]?\d+$/.test(text) ? Number(text) : text)
