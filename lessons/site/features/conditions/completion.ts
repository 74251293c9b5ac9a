/** Finds what may follow at the cursor in a condition. The text is unfinished, so it is scanned and not parsed. */
import { unique } from '#engine/std/lists.ts'
import { getOwn } from '#engine/std/own.ts'
import type { Language } from '../../platform/language.ts'
import { type Term, termsIn } from './terms.ts'

export interface ConditionNames {
  readonly labels?: readonly string[]
  readonly workloads?: readonly string[]
  readonly destinations?: readonly string[]
  readonly subjects?: readonly string[]
  /** The paths of fields, such as `spec.replicas`, by the name of the list. */
  readonly fields?: Readonly<Record<string, readonly string[]>>
}

export interface Suggestion {
  readonly label: string
  readonly term?: Term
  /** What is inserted before and after the cursor, if that is not only the label. */
  readonly insertion?: readonly [string, string]
}

const METADATA = ['metadata.name', 'metadata.namespace', 'metadata.labels']
const REPLICAS = ['spec.replicas', 'status.readyReplicas', 'status.availableReplicas', 'status.updatedReplicas']

/** These are offered even if the cluster has no such object yet. */
const COMMON_FIELDS: Readonly<Record<string, readonly string[]>> = {
  pods: ['spec.nodeName', 'spec.containers.image', 'status.phase', 'status.containerStatuses.restartCount'],
  deployments: REPLICAS,
  statefulsets: REPLICAS,
  jobs: ['status.active', 'status.succeeded', 'status.failed'],
  services: ['spec.type'],
  nodes: ['spec.unschedulable'],
}

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete']

/** A call whose parenthesis is still open. */
interface OpenCall {
  /** The names that lead to it, such as `pods`, `ready` and `all`. */
  readonly chain: readonly string[]
  argument: number
  /** The first argument, which is the variable of a macro. */
  variable?: string | undefined
}

function scan(text: string): { chain: readonly string[]; calls: readonly OpenCall[]; openString?: string } {
  const calls: OpenCall[] = []
  let chain: readonly string[] = []
  for (const [token] of text.matchAll(/'[^']*'?|"[^"]*"?|\.\??|\w+|\S/g)) {
    const call = calls.at(-1)
    if (/^('[^']*|"[^"]*)$/.test(token)) return { chain, calls, openString: token.slice(1) }
    if (token === '(' || token === '[') calls.push({ chain, argument: 0 })
    if (token === ',' && call && call.argument++ === 0) call.variable = chain[0]
    if (token === ')' || token === ']') chain = calls.pop()?.chain ?? []
    else if (/^\w/.test(token)) chain = [...chain, token]
    else if (!token.startsWith('.')) chain = []
  }
  return { chain, calls }
}

const listNames = ({ fields }: ConditionNames): readonly string[] => Object.keys({ ...COMMON_FIELDS, ...fields })

function valuesFor({ chain, argument }: OpenCall, terms: readonly Term[], names: ConditionNames): readonly string[] {
  const parameter = terms.find(({ name }) => name === chain.at(-1))?.parameters.match(/\w+/g)?.[argument]
  const values: Readonly<Record<string, readonly string[] | undefined>> = {
    selector: names.labels,
    workload: names.workloads,
    destination: names.destinations,
    subject: names.subjects,
    verb: VERBS,
    resource: listNames(names),
  }
  return values[parameter ?? ''] ?? []
}

function suggestionOf(term: Term, variable = 'x'): Suggestion {
  const { name, parameters } = term
  const around = (before: string, after = ''): Suggestion => ({ label: name, term, insertion: [name + before, after] })
  if (parameters.length <= 2) return around(parameters)
  if (parameters.startsWith('(x,')) return around(`(${variable}, `, ')')
  return /^\((object|field)\)/.test(parameters) ? around('(', ')') : around("('", "')")
}

/** Replaces the variable of a macro with the list that it ranges over. */
function resolveVariables(chain: readonly string[], calls: readonly OpenCall[]): readonly string[] {
  const at = calls.findLastIndex(({ variable }) => variable !== undefined && variable === chain[0])
  return at < 0 ? chain : [...resolveVariables(calls[at]!.chain.slice(0, -1), calls.slice(0, at)), ...chain.slice(1)]
}

function fieldsAfter([source = '', ...path]: readonly string[], names: ConditionNames): readonly string[] {
  const list = source === 'runningPods' ? 'pods' : source
  const prefix = path.map((name) => `${name}.`).join('')
  const paths = [...METADATA, ...(getOwn(COMMON_FIELDS, list) ?? []), ...(getOwn(names.fields ?? {}, list) ?? [])]
  return unique(paths.filter((one) => one.startsWith(prefix)).map((one) => one.slice(prefix.length).split('.')[0]!))
}

const plain = (labels: readonly string[]): readonly Suggestion[] => labels.map((label) => ({ label }))

/** The suggestions replace the text from the offset `from`. The editor filters them by that text. */
export function suggestionsAfter(
  text: string,
  language: Language,
  names: ConditionNames = {},
): { readonly from: number; readonly suggestions: readonly Suggestion[] } {
  const terms = termsIn(language)
  const { calls, openString } = scan(text)
  if (openString !== undefined) {
    const values = calls.length > 0 ? valuesFor(calls.at(-1)!, terms, names) : []
    return { from: text.length - openString.length, suggestions: plain(values) }
  }
  const before = text.replace(/\w*$/, '')
  const from = before.length
  const { chain } = scan(before)
  if (!/\.\??$/.test(before)) {
    const variables = calls.flatMap(({ variable }) => variable ?? [])
    const globals = terms.filter(({ isMethod }) => !isMethod).map((term) => suggestionOf(term))
    const lists = listNames(names).filter((list) => !terms.some(({ name }) => name === list))
    return { from, suggestions: chain.length > 0 ? [] : [...plain(variables), ...globals, ...plain(lists)] }
  }
  if (!/^[a-z_]/i.test(chain[0] ?? '') || chain.at(-1) === 'size') return { from, suggestions: [] }
  const methods = terms.filter(({ isMethod }) => isMethod)
  const resolved = resolveVariables(chain, calls)
  const path = resolved.filter((part) => !methods.some(({ name }) => name === part))
  const ofList = methods.map((term) => suggestionOf(term, path.at(-1)?.[0]))
  const isItem = resolved !== chain || path.length > 1 || before.endsWith('].')
  if (!isItem) return { from, suggestions: ofList }
  // A field such as `spec.containers` is a list again.
  return { from, suggestions: [...plain(fieldsAfter(path, names)), ...(chain.length > 2 ? ofList : [])] }
}
