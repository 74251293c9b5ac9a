/**
 * `kubectl config set` and `unset`: modify a single kubeconfig property by its dotted path.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/config/set.go
 */
import { base64OfText } from '../../../std/base64.ts'
import { strictBase64 } from '../../../std/bytes.ts'
import { goQuote } from '../../../std/go-text.ts'
import type { Tree } from '../../../std/tree.ts'
import { sortedKeysOf, withoutKey } from '../../../std/tree.ts'
import type { Command, Ending, Invocation } from '../../command.ts'
import { addressOf } from '../../go-types.ts'
import { fieldsOf } from '../../kubeconfig.ts'
import { isRefusal, type Refusal, refuse } from '../../refusal.ts'
import { say } from '../../session.ts'
import { changeCurrent, changeEntry, changeFile, configOf, defaultFile, type Part } from './change.ts'
import { helpAndRefuse } from './entries.ts'

const PARTS = { clusters: 'cluster', users: 'user', contexts: 'context' } as const
const SWITCHES = ['insecure-skip-tls-verify', 'disable-compression']

/** The target of a path: a section, an entry in it, or a field of that entry. */
interface Property {
  readonly part: Part
  readonly name?: string
  readonly field?: string
}

/**
 * Parses a path such as `contexts.dev.namespace`. An entry name can contain dots, so it ends before the first segment
 * that is a field name.
 */
function propertyOf(path: string): Property | Refusal {
  const [part = '', ...words] = path.split('.')
  if (!Object.hasOwn(PARTS, part)) return refuse(`unable to parse ${path} after [] at api.Config`)
  if (words.length === 0) return { part: part as Part }
  const fields = fieldsOf(PARTS[part as Part])
  const at = words.findIndex((word, index) => index > 0 && fields.includes(word))
  if (at < 0) return { part: part as Part, name: words.join('.') }
  return at === words.length - 1
    ? { part: part as Part, name: words.slice(0, at).join('.'), field: words[at]! }
    : refuse(`unable to parse one or more field values of ${path}`)
}

const parsedSwitch = (text: string): boolean | Refusal =>
  /^(1|0|[tTfF]|true|false|True|False|TRUE|FALSE)$/.test(text)
    ? /^(1|t)/i.test(text)
    : refuse(`strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`)

function parsedValue({ flags }: Invocation, field: string, text: string): Tree | Refusal {
  if (SWITCHES.includes(field)) return parsedSwitch(text)
  if (!field.endsWith('-data')) return text
  if (flags.on('set-raw-bytes')) return base64OfText(text)
  const bytes = strictBase64(text)
  return 'corruptAt' in bytes
    ? refuse(`error decoding input value: illegal base64 data at input byte ${bytes.corruptAt}`)
    : text
}

/** Sets a top-level property. */
function setOwn(invocation: Invocation, path: string, text: string): Refusal | undefined {
  if (path === 'current-context') return changeCurrent(invocation, text)
  const value = path === 'preferences.colors' ? parsedSwitch(text) : text
  return isRefusal(value) ? value : changeFile(invocation, defaultFile(invocation), (old) => old, true)
}

const OWN = ['current-context', 'kind', 'apiVersion', 'preferences']

function setProperty(invocation: Invocation, path: string, text: string): Refusal | undefined {
  const [first = '', ...rest] = path.split('.')
  if (OWN.includes(first) && rest.length > 0 && first !== 'preferences')
    return refuse(`unable to parse one or more field values of ${path}`)
  if (OWN.includes(first)) return setOwn(invocation, path, text)
  const property = propertyOf(path)
  if (isRefusal(property)) return property
  const { part, name, field } = property
  const config = configOf(invocation)
  if (isRefusal(config)) return config
  if (name === undefined || field === undefined) {
    const entries = sortedKeysOf(config[part]).map((key) => `${key}:${addressOf(invocation.session.client, part, key)}`)
    return refuse(`can't set a map to a value: map[${entries.join(' ')}]`)
  }
  const value = parsedValue(invocation, field, text)
  if (isRefusal(value)) return value
  const others = withoutKey(config[part][name] ?? {}, field)
  return changeEntry(invocation, config, part, name, value === false ? others : { ...others, [field]: value })
}

function unsetProperty(invocation: Invocation, path: string): Refusal | undefined {
  if (path === 'current-context') return changeCurrent(invocation, '')
  if (path === 'preferences') return undefined
  const property = propertyOf(path)
  if (isRefusal(property)) return property
  const { part, name, field } = property
  if (name === undefined) return changeFile(invocation, defaultFile(invocation), (old) => ({ ...old, [part]: {} }))
  const config = configOf(invocation)
  if (isRefusal(config)) return config
  const entry = config[part][name]
  if (field === undefined) return entry && changeEntry(invocation, config, part, name, undefined)
  if (!entry) return refuse(`current map key \`${name}\` is invalid`)
  return changeEntry(invocation, config, part, name, withoutKey(entry, field))
}

function runSet(invocation: Invocation): Ending {
  const { args, session } = invocation
  if (args.length !== 2) return helpAndRefuse(invocation, setValue, `Unexpected args: [${args.join(' ')}]`)
  const refusal = setProperty(invocation, args[0]!, args[1]!)
  if (!refusal) say(session, `Property ${goQuote(args[0]!)} set.\n`)
  return refusal
}

export const setValue: Command = {
  name: 'set',
  usage: 'PROPERTY_NAME PROPERTY_VALUE',
  short: 'Set an individual value in a kubeconfig file',
  examples: ['kubectl config set contexts.dev.namespace shop'],
  flags: { 'set-raw-bytes': { kind: 'bool', help: 'Treat the value as raw bytes instead of base64.' } },
  run: runSet,
}

function runUnset(invocation: Invocation): Ending {
  const { args, session } = invocation
  if (args.length !== 1) return helpAndRefuse(invocation, unsetValue, `Unexpected args: [${args.join(' ')}]`)
  const refusal = unsetProperty(invocation, args[0]!)
  if (!refusal) say(session, `Property ${goQuote(args[0]!)} unset.\n`)
  return refusal
}

export const unsetValue: Command = {
  name: 'unset',
  usage: 'PROPERTY_NAME',
  short: 'Unset an individual value in a kubeconfig file',
  examples: ['kubectl config unset contexts.dev.namespace'],
  flags: {},
  run: runUnset,
}
