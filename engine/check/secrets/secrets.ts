/**
 * Finds the values of Secrets in any text and masks them. A value that cannot be an ordinary word is masked wherever it occurs, and a
 * short word or number only where it is a whole value. Text that is also part of an object's name is not masked, because that would
 * garble the report and reveal the value; `credentials.ts` still hides it under a key such as `password`.
 */
import { lazy } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { MASK, withoutUrlPasswords } from './credentials.ts'
import { publicNamesOf, type SecretValue, secretValuesOf } from './secret-values.ts'

export interface Secrets {
  /** The text with each value masked. Its lines keep their numbers. */
  readonly mask: (text: string) => string
  /** Whether a Secret holds this text, alone or within a longer value. Then a chart may have put it there. */
  readonly containsSecret: (text: string) => boolean
}

const MIN_LENGTH = 4
const MIN_PART_LENGTH = 8
const MIN_PASSWORD_LENGTH = 10

/** `admin`, `Production`, `5432`, `a-b` */
const isWord = (text: string): boolean =>
  text.length < 6 || /^(?:[A-Z]?[a-z]{1,15}|[A-Z]{1,15}|[\d.]{1,15})$/.test(text)

const isSwitch = (text: string): boolean => /^(?:true|false|null|none|enabled|disabled|default)$/i.test(text)

/** Constants of the Kubernetes API. A Secret that holds all the values of a chart has these too. */
const API_CONSTANT =
  /^(?:Recreate|RollingUpdate|OnDelete|OrderedReady|Parallel|IfNotPresent|OnFailure|ClusterIP|NodePort|LoadBalancer|ExternalName|ClusterFirst|Read(?:Write|Only)(?:Once|OncePod|Many)|Filesystem|RuntimeDefault|NoSchedule|NoExecute|DoNotSchedule|ScheduleAnyway|ImplementationSpecific)$/

/** A short user name or port is as likely to be a coincidence as a copy. */
const isWorthMasking = ({ text, isCredential }: SecretValue): boolean =>
  isCredential || !isWord(text) || text.length > MIN_PART_LENGTH

const mayBeOrdinary = ({ text, isCredential }: SecretValue): boolean =>
  isWord(text) && !(isCredential && text.length >= MIN_PASSWORD_LENGTH)

/** Whether the range is all that is quoted, or all that follows a key or a list marker. */
function isWholeValue(text: string, start: number, end: number): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 2), start), text.slice(end, end + 2)]
  if (/["']$/.test(before)) return /^\\?["']/.test(after)
  return /(?:^|=|[:=-] |\n)$/.test(before) && /^(?:$|[\r\n,;&}\]"']| #)/.test(after)
}

/** How much of the text at `start` is the value. A message may have cut the value short. */
function matchLength(text: string, start: number, secret: SecretValue): number {
  const value = secret.text
  if (text.startsWith(value, start))
    return !mayBeOrdinary(secret) || isWholeValue(text, start, start + value.length) ? value.length : 0
  let length = MIN_LENGTH
  while (length < value.length && text[start + length] === value[length]) length++
  return length >= MIN_PART_LENGTH && /^(?:\.\.\.|…)/.test(text.slice(start + length, start + length + 3)) ? length : 0
}

/** `index` has the values by their first characters. */
function maskValues(text: string, index: ReadonlyMap<string, readonly SecretValue[]>): string {
  let [masked, copied] = ['', 0]
  for (let start = 0; index.size > 0 && start + MIN_LENGTH <= text.length; start++) {
    const candidates = index.get(text.slice(start, start + MIN_LENGTH))
    const length = candidates?.reduce((longest, value) => Math.max(longest, matchLength(text, start, value)), 0)
    if (!length) continue
    masked += text.slice(copied, start) + text.slice(start, start + length).replace(/[^\r\n]+/g, MASK)
    copied = start + length
    start = copied - 1
  }
  return masked + text.slice(copied)
}

/** Nothing is computed until a text is masked. The values of `others` are masked too. */
export function secretsOf(manifests: readonly Manifest[], others?: Secrets): Secrets {
  const known = lazy(() => {
    const values = secretValuesOf(manifests).filter(({ text }) => text.length >= MIN_LENGTH && !isSwitch(text))
    const names = values.length > 0 ? publicNamesOf(manifests) : ''
    const isPublic = (text: string): boolean => /^[\w./:-]{1,253}$/.test(text) && names.includes(text)
    const masked = new Map(values.filter(isWorthMasking).map((one) => [`${one.isCredential} ${one.text}`, one]))
    const texts = new Set(values.map(({ text }) => text))
    const index = groupBy(
      [...masked.values()].filter(({ text }) => !isPublic(text)),
      ({ text }) => text.slice(0, MIN_LENGTH),
    )
    return { index, texts, joined: [...texts].join('\n'), isPublic }
  })
  return {
    // Values come first: one that contains a URL would no longer match without its password.
    mask: (text) => (others?.mask ?? withoutUrlPasswords)(maskValues(text, known().index)),
    containsSecret(text) {
      const { texts, joined, isPublic } = known()
      return (
        (texts.has(text) || (text.length >= MIN_PART_LENGTH && !API_CONSTANT.test(text) && joined.includes(text))) &&
        !isPublic(text)
      )
    },
  }
}
