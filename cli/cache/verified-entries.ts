/**
 * Stores a value with the queries that it depends on (`trace.ts`). One entry lists the queries, and the value's key has all their answers.
 * No answer is stored, not even as a digest: that of a small file would let its secret be guessed without the rest of the input.
 */
import { segmentsOf } from '../../engine/check/model/paths.ts'
import type { Secrets } from '../../engine/check/model/secrets.ts'
import { sha256 } from '../fetch/cache.ts'
import type { Store } from './store.ts'
import { type Answers, argumentOf, existingPathsIn, type Trace } from './trace.ts'

const valueKey = (key: string, queries: readonly string[], answers: readonly (string | undefined)[]): string =>
  sha256(JSON.stringify([key, queries, answers]))

/** The user name or the query string of a URL may be a token. A path that was made from a URL has only one slash. */
const URL_WITH_CREDENTIAL = /\w:\/+(?!git@)[^/"]*@|\w:\/[^"]*[?&](?!(?:ref|version|timeout|submodules)=)/

/** The pattern takes quadratic time, so a longer URL is not searched. */
const MAX_URL_QUERY_LENGTH = 2000

function hasSecretInUrl(query: string, secrets: Secrets | undefined): boolean {
  if (!query.includes(':/')) return false
  if (query.length > MAX_URL_QUERY_LENGTH || URL_WITH_CREDENTIAL.test(query)) return true
  return secrets !== undefined && secrets.mask(query) !== query
}

/**
 * A variable of Flux or a value of a chart can become part of a path. The names of existing files do not count: a Secret with the prefix
 * `/jenkins` does not make `apps/jenkins` secret.
 */
function hasSecretInPath(answers: Answers, secrets: Secrets): boolean {
  const existing = existingPathsIn(answers)
  const fileNames = new Set([...existing].flatMap(segmentsOf))
  let text = ''
  for (const path of new Set([...answers.keys()].map(argumentOf))) {
    if (typeof path !== 'string' || existing.has(path)) continue
    const segments = segmentsOf(path)
    const firstUnknown = segments.findIndex((name) => !fileNames.has(name))
    if (firstUnknown >= 0) text += `/${segments.slice(firstUnknown).join('/')}\n`
  }
  return secrets.mask(text) !== text
}

/** Undefined unless every query has the answer with which the value was stored. */
export function loadVerified(store: Store, key: string, { ask }: Pick<Trace, 'ask'>): unknown {
  const queries = store.get(key) as readonly string[] | undefined
  return queries && store.get(valueKey(key, queries, queries.map(ask)))
}

export function saveVerified(store: Store, key: string, answers: Answers, value: unknown, secrets?: Secrets): void {
  const queries = [...answers.keys()]
  if (queries.some((query) => hasSecretInUrl(query, secrets))) return
  if (secrets && hasSecretInPath(answers, secrets)) return
  store.set(valueKey(key, queries, [...answers.values()]), value)
  store.set(key, queries)
}
