/** Reads the calls of a Tiltfile that deploy something. Of Starlark it evaluates only strings, lists, `+`, `%` and variables. */

import { spend } from '../../../std/budget.ts'
import { sum } from '../../../std/lists.ts'
import { apply } from './apply.ts'
import { objectOutput, recordObjects } from './created-objects.ts'
import { readHelm } from './helm.ts'
import { recordBuild } from './image-builds.ts'
import { readKustomize } from './kustomize.ts'
import { contentsOf } from './outputs.ts'
import { type Call, copyOf, namedAs, newUnknown, type Output } from './reading.ts'
import { unknown, unlessCredential } from './unknowns.ts'

/** A list of texts. The output of a call is an unknown, under which the reading keeps it. */
type Value = readonly string[]

interface Parser {
  readonly call: Call
  readonly tokens: readonly { readonly text: string; readonly line: number }[]
  readonly variables: Map<string, Value>
  at: number
  depth: number
}

/** By their position, as text, and by their name. */
type CallArguments = ReadonlyMap<string, Value>

const TOKEN = /#.*|"""[\s\S]*?"""|'''[\s\S]*?'''|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|[\w.]+|[=!<>+]=|\n|\S/g

function tokenize(source: string): Parser['tokens'] {
  let line = 1
  return [...source.matchAll(TOKEN)].flatMap(([text]) => {
    const token = { text, line }
    line += text.split('\n').length - 1
    return text === '\n' || text.startsWith('#') ? [] : token
  })
}

const peek = ({ tokens, at }: Parser, ahead = 0): string => tokens[at + ahead]?.text ?? ''

function stored({ reading }: Call, outputs: readonly Output[]): Value {
  const name = newUnknown(reading)
  if (outputs.length > 0) reading.written.set(name, outputs)
  return [name]
}

function helmWords(verb: string, given: CallArguments, release: Value | undefined, chart: Value | undefined): Value {
  const flags = (name: string): Value => (given.get(name) ?? []).map((value) => `--${name}=${value}`)
  const images = (given.get('image_keys') ?? []).map((key) => `--set=${key}=${unknown('image')}`)
  return [
    ...['helm', verb, release?.[0] ?? unknown('name'), chart?.[0] ?? unknown('chart')],
    ...['namespace', 'values', 'set'].flatMap(flags),
    ...images,
    ...(given.get('flags') ?? []),
  ]
}

const CREATED_KINDS: readonly (readonly [name: RegExp, kind: string])[] = [
  [/^configmap_(?:create|from_dict|yaml)$/, 'ConfigMap'],
  [/^secret_(?:create_\w+|from_dict|yaml_\w+)$/, 'Secret'],
  [/^namespace_(?:create|yaml)$/, 'Namespace'],
]

function readDockerBuild(call: Call, given: CallArguments): void {
  const images = given.get('ref') ?? given.get('0') ?? []
  const contexts = given.get('context') ?? given.get('1') ?? []
  const dockerfiles = given.get('dockerfile') ?? []
  // In a loop, each argument has several values, and it is not known which belong together.
  if (contexts.length !== 1 || dockerfiles.length > 1 || given.has('dockerfile_contents')) return
  recordBuild(call, { images, context: contexts[0], dockerfile: dockerfiles[0], target: given.get('target')?.[0] })
}

function evaluateCall(call: Call, name: string, given: CallArguments): Value {
  const first = given.get('0') ?? given.get('name') ?? []
  const [, kind] = CREATED_KINDS.find(([pattern]) => pattern.test(name)) ?? []
  if (kind) {
    recordObjects(call, objectOutput(call, kind, first[0], (given.get('namespace') ?? given.get('1'))?.[0]))
    return ['']
  }
  const outputsOf = (paths: Value): readonly Output[] => paths.filter(Boolean).flatMap((path) => contentsOf(call, path))
  switch (name) {
    case 'k8s_yaml':
      if (first.some(Boolean)) apply(call, outputsOf(first), { name })
      return []
    case 'kustomize':
      return stored(call, readKustomize({ ...call, words: ['kustomize', 'build', first[0] ?? '.'] }))
    case 'helm':
      return stored(call, readHelm({ ...call, words: helmWords('template', given, given.get('name'), given.get('0')) }))
    case 'helm_resource':
      return stored(
        call,
        readHelm({ ...call, words: helmWords('upgrade', given, first, given.get('chart') ?? given.get('1')) }),
      )
    case 'local':
    case 'local_resource':
    case 'k8s_custom_deploy': {
      const code = name === 'local' ? first : (given.get('cmd') ?? given.get('apply_cmd') ?? given.get('1') ?? [])
      return stored(call, call.reading.readers.script({ ...call, shell: copyOf(call.shell) }, code.join(' ')))
    }
    case 'docker_build':
    case 'docker_build_with_restart':
      readDockerBuild(call, given)
      return stored(call, [])
    case 'listdir':
      return first.map((folder) => `${folder}/**/*`)
    case 'os.path.join':
      return [[...given.values()].flat().join('/')]
    default:
      return /^(?:read_file|read_yaml\w*|blob|str|namespace_inject|(?:en|de)code_yaml\w*|os\.path\.abspath)$/.test(name)
        ? first
        : stored(call, [])
  }
}

/** Reads up to a closing bracket. Whatever follows an expression, such as `if … else …` or `for … in …`, adds to its value. */
function parseArguments(parser: Parser): CallArguments {
  const given = new Map<string, Value>()
  for (let position = 0; !/^[)\]}]?$/.test(peek(parser)); position++) {
    const name = peek(parser, 1) === '=' ? peek(parser) : undefined
    if (name !== undefined) parser.at += 2
    const values: string[] = []
    while (!/^[,)\]}]?$/.test(peek(parser))) for (const value of parseExpression(parser)) values.push(value)
    given.set(name ?? String(position), values)
    if (peek(parser) === ',') parser.at++
  }
  parser.at++
  return given
}

const MAX_DEPTH = 50

function parseOperand(parser: Parser): Value {
  const { text, line } = parser.tokens[parser.at++] ?? { text: '', line: 1 }
  if (parser.depth > MAX_DEPTH || /^(?:if|else|for|in|or|and|not)$/.test(text)) return []
  if (/^['"]./s.test(text)) return [text.replace(/^(?:"""|'''|["'])|(?:"""|'''|["'])$/g, '')]
  const isCall = /^[\w.]+$/.test(text) && peek(parser) === '('
  if (!isCall && !/^[([{]$/.test(text))
    return parser.variables.get(text)?.map((value) => unlessCredential(text, value)) ?? [unknown(text)]
  if (isCall) parser.at++
  parser.depth++
  const given = parseArguments(parser)
  parser.depth--
  return isCall ? evaluateCall({ ...parser.call, line }, text, given) : [...given.values()].flat()
}

function parseExpression(parser: Parser): Value {
  const { budget } = parser.call.reading.repository
  const isList = peek(parser) === '['
  let value = parseOperand(parser)
  while (/^(?:[+%]|\.\w+)$/.test(peek(parser))) {
    const operator = peek(parser)
    parser.at++
    // A variable of a loop has several values, as a list has.
    const joinsLists = isList || peek(parser) === '[' || (value.length !== 1 && !/^['"]/.test(peek(parser)))
    const right = [...parseOperand(parser)]
    spend(budget, value.length * (1 + right.length))
    if (operator !== '+')
      value = value.map((text) => text.replace(/%[sd]|\{\w*\}/g, () => right.shift() ?? unknown('')))
    else value = joinsLists ? [...value, ...right] : value.flatMap((start) => right.map((end) => start + end))
    spend(budget, sum(value.map(({ length }) => length)) / 16)
  }
  spend(budget, (1 + value.length) / 8)
  return value
}

export function readTiltfile(call: Call, text: string): void {
  const parser: Parser = { call, tokens: tokenize(text), variables: new Map(), at: 0, depth: 0 }
  namedAs(call.reading, 'tilt', () => {
    while (parser.at < parser.tokens.length) {
      const name = /^(?:\+?=|in)$/.test(peek(parser, 1)) ? peek(parser) : undefined
      if (name !== undefined) parser.at += 2
      const value = parseExpression(parser)
      // A variable that is assigned twice may have either value.
      if (name !== undefined) parser.variables.set(name, [...(parser.variables.get(name) ?? []), ...value])
    }
  })
}
