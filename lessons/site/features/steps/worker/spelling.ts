/** Compares commands by their text. */
import { editDistance } from '#engine/std/edit-distance.ts'
import { commandKey } from '../../../session/command-runs.ts'
import type { Run } from './inputs.ts'

/** A line in a shell on a node or in a container gets the form that the essays use, such as `ssh HOST LINE`. */
export const commandOf = ({ opener, typed }: Run): string =>
  opener ? `${opener.replace(/ -(it|ti|i|t)(?= )/g, '').replace(/ -- .*/, ' --')} ${typed}` : typed

export const keyOf = (command: string): string =>
  commandKey(command).replace(/(?<=^| )(sudo|-it|-ti|(ba)?sh -c) |(?<=^ssh )\w+@/g, '')

/** kubectl takes its flags in any order. */
export const unordered = (key: string): string =>
  /^kubectl (?!.*( -- |[|;>]))/.test(key)
    ? key
        .split(/ (?=-)/)
        .sort()
        .join(' ')
    : key

const REMOTE = /^(ssh \S+|kubectl (?:-n \S+ )?exec .*? --) /

/** The commands of a list such as `a; b`. Those of a remote list each keep its beginning. */
export function partsOf(key: string): readonly string[] {
  const remote = REMOTE.exec(key)?.[0] ?? ''
  return key.split(/ (?:;|&&) /).map((part) => (/^(ssh|kubectl) /.test(part) ? part : remote + part))
}

/** The items that remain when each of `others` has removed one. */
export function surplus(items: readonly string[], others: readonly string[]): readonly string[] {
  const rest = [...others]
  return items.filter((item) => !rest.includes(item) || rest.splice(rest.indexOf(item), 1).length === 0)
}

const SHORT_WORD = 5

const lettersOf = (word: string): string => [...word.replace(/\d/g, '')].sort().join('')

/** Two edits make another word of a short one, such as `nodes` of `pods`, unless they only swap letters or change a number. */
function isWithinTypo(one: string, other: string): boolean {
  const limit = other.length > SHORT_WORD || lettersOf(one) === lettersOf(other) ? 2 : 1
  return Math.abs(one.length - other.length) <= limit && editDistance(one, other) <= limit
}

/** The words that only the one or only the other command has. */
export function differenceOf(key: string, meant: string): readonly [readonly string[], readonly string[]] {
  const own = key.split(' ')
  const others = meant.split(' ')
  return [surplus(own, others), surplus(others, own)]
}

/** A typo can keep a word from being shortened in the key, so the texts are compared too. */
export function isTypoOf(command: string, meant: string): boolean {
  const spellings = [keyOf, (text: string) => text.trim().replace(/\s+/g, ' ').replace(/^k /, 'kubectl ')]
  return spellings.some((spell) => {
    const [added, leftOut] = differenceOf(spell(command), spell(meant)).map((words) => words.join(' '))
    return isWithinTypo(added!, leftOut!) && !added === !leftOut
  })
}

/** The program and its first arguments, without a namespace or a remote place. */
export const headOf = (key: string, words: number): string =>
  key
    .replace(REMOTE, '')
    .replace(/ -n \S+/, '')
    .split(' ', words)
    .join(' ')

/** Whether it is the same operation with another name, value, flag, file, namespace, program or place. */
export function isVariantOf(key: string, meant: string): boolean {
  if (key.replace(REMOTE, '') === meant.replace(REMOTE, '')) return true
  const [added, leftOut] = differenceOf(key, meant)
  const { length } = meant.split(' ')
  const changed = Math.max(added.length, leftOut.length)
  if (changed === 1 && length > 2) return true
  const words = /^kubectl (create|set|rollout|config) /.test(meant) ? 3 : /^(kubectl|helm|podman) /.test(meant) ? 2 : 1
  const hasSameOperation = headOf(key, words) === headOf(meant, words)
  const isFlagOnly = added.length === 0 || leftOut.length === 0
  return hasSameOperation && changed <= Math.max(isFlagOnly ? 2 : 1, length / 2.5)
}
