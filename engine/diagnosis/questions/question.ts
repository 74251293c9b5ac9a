/** Parses the words of a question, such as `pod/web restarted -n shop`. The terminal, the library and `ctl why` share them. */
import { getOwn } from '../../std/own.ts'
import type { HistorySubject } from '../model/subject.ts'

export interface Question {
  /** None, `NAME`, `KIND/NAME`, `KIND NAME` or an address. */
  readonly words: readonly string[]
  readonly event?: HistorySubject['question']
  readonly namespace?: string
  /** The Pod, the workload or the node that sends a request. */
  readonly from?: string
  /** The path of a manifest. */
  readonly file?: string
  /** Only an observed world needs it. Without a subject, every namespace is examined anyway. */
  readonly isInAllNamespaces?: true
  readonly wantsFix?: true
  readonly wantsUsage?: true
}

/** Why a question cannot be answered. */
export type QuestionError =
  | {
      readonly error:
        | 'unknown-flag'
        | 'missing-value'
        | 'extra-word'
        | 'unreadable-file'
        | 'invalid-sender'
        | 'sender-without-pod'
      readonly word: string
    }
  | {
      readonly error: 'unknown-kind' | 'unknown-namespace'
      readonly word: string
      readonly similar?: string | undefined
    }
  | { readonly error: 'from-without-address' | 'event-without-pod' | 'needs-simulation' }
  | {
      readonly error: 'not-found'
      readonly name: string
      readonly kind: string | undefined
      readonly namespace: string | undefined
      /** Another namespace that has such an object. */
      readonly elsewhere: string | undefined
      readonly similar: string | undefined
    }

export const isQuestionError = (value: object): value is QuestionError => 'error' in value

export const EVENTS: Readonly<Record<string, HistorySubject['question']>> = {
  restarted: 'restarted',
  evicted: 'removed',
  preempted: 'removed',
  deleted: 'removed',
  placed: 'placed',
}

const VALUE_FLAGS: Readonly<Record<string, 'namespace' | 'from' | 'file'>> = {
  '-n': 'namespace',
  '--namespace': 'namespace',
  '--from': 'from',
  '-f': 'file',
  '--filename': 'file',
}

const SWITCHES: Readonly<Record<string, Partial<Question>>> = {
  '--fix': { wantsFix: true },
  '--help': { wantsUsage: true },
  '-h': { wantsUsage: true },
  '-A': { isInAllNamespaces: true },
  '--all-namespaces': { isInAllNamespaces: true },
}

export function parseQuestion(args: readonly string[]): Question | QuestionError {
  const words: string[] = []
  let flags: Partial<Question> = {}
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!
    const [flag = '', attached] = word.split(/=(.*)/s)
    const field = getOwn(VALUE_FLAGS, flag)
    const value = field && (attached ?? args[++at])
    if (field && (!value || value.startsWith('-'))) return { error: 'missing-value', word: flag }
    if (field) flags = { ...flags, [field]: value }
    else if (Object.hasOwn(SWITCHES, word)) flags = { ...flags, ...SWITCHES[word] }
    else if (word.startsWith('-')) return { error: 'unknown-flag', word }
    else if (word !== '') words.push(word)
  }
  const event = words.length > 1 ? getOwn(EVENTS, words.at(-1)!) : undefined
  if (event) words.pop()
  const maxWords = flags.file !== undefined ? 0 : /[/:]/.test(words[0] ?? '') ? 1 : 2
  if (words.length > maxWords) return { error: 'extra-word', word: words[maxWords]! }
  return { ...flags, words, ...(event && { event }) }
}
