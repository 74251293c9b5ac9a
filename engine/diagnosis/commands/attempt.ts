/** One command of a failed line, read as its program would read it. */

import { storeOf } from '../../cluster/world.ts'
import type { Store } from '../../etcd/store.ts'
import type { Command } from '../../kubectl/command.ts'
import { type Flags, type FlagValues, NO_FLAGS, parseFlags } from '../../kubectl/flags.ts'
import { resolveCommand } from '../../kubectl/kubectl.ts'
import type { Misuse } from '../causes/commands/misuse-texts.ts'
import type { Cause } from '../model/cause.ts'
import type { Chain, Evidence, Inquiry } from '../model/chain.ts'
import type { CommandSubject, ObjectReference } from '../model/subject.ts'
import { referenceOfKind, servedKindNamed } from '../refusals/sender.ts'
import type { TypedCommand } from './line.ts'

export interface KubectlCall {
  readonly command: Command
  readonly declaredFlags: Flags
  /** The words after the subcommand, with the flags. */
  readonly words: readonly string[]
  /** The positional arguments before `--`. There are none if the flags are not valid. */
  readonly args: readonly string[]
  readonly afterDashes: readonly string[]
  readonly flags: FlagValues
}

export interface Attempt extends TypedCommand {
  readonly inquiry: Inquiry
  readonly store: Store
  readonly subject: CommandSubject
  /** `kubectl rollout status`, `helm install`, `curl` */
  readonly name: string
  readonly namespace: string
  readonly kubectl?: KubectlCall
}

const HELM_NAMESPACE = /^(?:-n=?|--namespace(?:=|$))(.*)/

/** Helm takes its namespace flag anywhere, so the flag is removed from the words. */
function helmCall(typed: readonly string[], namespace: string): Pick<Attempt, 'words' | 'name' | 'namespace'> {
  const index = typed.findIndex((word) => HELM_NAMESPACE.test(word))
  if (index < 0) return { words: typed, name: typed.slice(0, 2).join(' '), namespace }
  const joined = HELM_NAMESPACE.exec(typed[index]!)![1]
  return helmCall(typed.toSpliced(index, joined ? 1 : 2), joined || (typed[index + 1] ?? namespace))
}

export function attemptOf(inquiry: Inquiry, subject: CommandSubject, typed: TypedCommand): Attempt {
  const [program = '', ...rest] = typed.words
  const common = { ...typed, inquiry, subject, store: storeOf(inquiry.world), namespace: subject.namespace }
  if (program === 'helm') return { ...common, ...helmCall(typed.words, subject.namespace) }
  if (program !== 'kubectl' && program !== 'k') return { ...common, name: program }
  const { command, path, args: words, flags: declaredFlags } = resolveCommand(rest)
  const result = parseFlags(declaredFlags, words)
  const { args, dashAt, values: flags } = 'problem' in result ? { args: [], dashAt: -1, values: NO_FLAGS } : result
  const end = dashAt < 0 ? args.length : dashAt
  return {
    ...common,
    name: path,
    namespace: flags.isSet('namespace') ? flags.text('namespace') : subject.namespace,
    kubectl: { command, declaredFlags, words, flags, args: args.slice(0, end), afterDashes: args.slice(end) },
  }
}

/** Empty if the flag was not given, or if the command does not have it. */
export const flagText = ({ kubectl }: Attempt, name: string): string =>
  kubectl?.flags.isSet(name) ? kubectl.flags.text(name) : ''

const POD_COMMANDS = ['logs', 'exec', 'attach', 'port-forward', 'run', 'debug'].map((name) => `kubectl ${name}`)

export const takesPodName = ({ name }: Attempt): boolean => POD_COMMANDS.includes(name)

/** The first object that the arguments name: `deploy/web`, `deploy web`, or `web` where that means a Pod. */
export function targetOf(attempt: Attempt): ObjectReference | undefined {
  const [first = '', second] = attempt.kubectl?.args ?? []
  const bare = takesPodName(attempt) ? ['pods', first] : [first, second]
  const [type = '', name] = first.includes('/') ? first.split('/') : bare
  const served = servedKindNamed(attempt.store, type)
  return served && name ? referenceOfKind(served, attempt.namespace, name) : undefined
}

export const chainOf = (cause: Cause, ...evidence: readonly Evidence[]): Chain => [{ cause, evidence }]

export const misuseChain = (command: string, misuse: Misuse, value = ''): Chain =>
  chainOf({ type: 'command-misuse', misuse, command, value })

export const UNKNOWN: Chain = [{ cause: { type: 'unknown' }, evidence: [] }]

export const OBSTACLE_GONE: Chain = [{ cause: { type: 'command-obstacle-gone' }, evidence: [] }]

export const isExplained = (chain: Chain): boolean => chain.some(({ cause }) => cause.type !== 'unknown')

/** The symptom, and then what is wrong with the object. */
export function followObject({ inquiry }: Attempt, symptom: Chain, object: ObjectReference): Chain {
  const [deeper = []] = inquiry.follow({ type: 'object', object })
  return [...symptom, ...deeper]
}
