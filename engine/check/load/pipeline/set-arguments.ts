/** Divides the arguments of `--set` into those that can be passed to a render, and the keys whose values cannot. */
import { unique } from '../../../std/lists.ts'
import { unlessFailing } from '../../../std/unless-failing.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import { applySetFlag, type NamedSetFlag } from '../../model/files/set-flags.ts'
import { credentialsInText, isCredentialKey } from '../secrets/credentials.ts'
import { knownText } from './unknowns.ts'

/** A value that is known, and is no credential. A result of reading a pipeline never holds one. */
export function publicValue(key: string, text: string): string | undefined {
  const value = knownText(text)
  if (value === undefined || /^(?:true|false|)$/.test(value)) return value
  const isCredential = isCredentialKey(key) || /secrets?\b.*\./i.test(key) || credentialsInText(value).length > 0
  const namesSecret = /(?:name|\.create|\.enabled)$/i.test(key) && !/user/i.test(key)
  return (isCredential && !namesSecret) || value.includes('\n') ? undefined : value
}

/** Splits at the commas that are neither escaped nor in a list. */
function assignmentsOf({ name, argument }: NamedSetFlag): readonly string[] {
  return name === 'set-json' ? [argument] : (argument.match(/(?:\\.|\{[^{}]*\}|[^,])+/gs) ?? [])
}

const isValid = (flag: NamedSetFlag): boolean => unlessFailing(() => applySetFlag({}, flag)) !== undefined

type SetValues = Pick<SourceCommand, 'set' | 'unknownKeys' | 'hasUnknownValues'>

/** A flag with one key and its value, only the key, or undefined if not even that is known. */
function readAssignment(name: NamedSetFlag['name'], assignment: string): NamedSetFlag | string | undefined {
  const [, written, text = ''] = /^([^=]{1,500})=(.*)$/s.exec(assignment) ?? []
  const key = knownText(written)
  if (key === undefined || !isValid({ name: 'set', argument: `${key}=x` })) return undefined
  const value = publicValue(key, text)
  const flag = { name, argument: `${key}=${value}` }
  if (value !== undefined && isValid(flag)) return flag
  // A template can loop over `hosts={$HOST}` only if its dummy value is a list too.
  return text.startsWith(name === 'set-json' ? '["' : '{') ? `${key}[0]` : key
}

export function splitSetFlags(flags: readonly NamedSetFlag[]): SetValues {
  const all = flags.flatMap((flag) => assignmentsOf(flag).map((assignment) => readAssignment(flag.name, assignment)))
  return {
    set: all.filter((one) => typeof one === 'object'),
    unknownKeys: unique(all.filter((one) => typeof one === 'string')),
    hasUnknownValues: all.includes(undefined),
  }
}
