/**
 * Stores a value with the queries that it depends on (`trace.ts`). One entry lists the queries, and the value's key has all their answers.
 * No answer is stored, not even as a digest: that of a small file would let its secret be guessed without the rest of the input.
 */
import { segmentsOf } from '../../engine/check/model/paths.ts'
import type { Secrets } from '../../engine/check/model/secrets.ts'
import { sha256 } from '../fetch/cache.ts'
import type { Store } from './store.ts'
import { type Answers, argumentOf, existingPathsIn, isAboutRemoteSource, type Trace } from './trace.ts'

const valueKey = (key: string, queries: readonly string[], answers: readonly (string | undefined)[]): string =>
  sha256(JSON.stringify([key, queries, answers]))

/** The user name or the query string of a URL may be a token. A path that was made from a URL has only one slash. */
const URL_WITH_CREDENTIAL = /\w:\/+(?!git@)[^/"]*@|\w:\/[^"]*[?&](?!(?:ref|version|timeout|submodules)=)/

/** The pattern takes quadratic time, so a longer URL is not searched. */
const MAX_URL_QUERY_LENGTH = 2000

const hasSecret = (text: string, secrets: Secrets | undefined): boolean =>
  secrets !== undefined && secrets.mask(text) !== text

function hasSecretInAddress(query: string, secrets: Secrets | undefined): boolean {
  const hasUrl = query.includes(':/')
  if (hasUrl && (query.length > MAX_URL_QUERY_LENGTH || URL_WITH_CREDENTIAL.test(query))) return true
  // A remote source need not have a URL: `git@example.com:acme/web`.
  return (hasUrl || isAboutRemoteSource(query)) && hasSecret(query, secrets)
}

/**
 * A variable of Flux or a value of a chart can become part of a path. The names of existing files do not count: a Secret with the prefix
 * `/jenkins` does not make `apps/jenkins` secret.
 */
function hasSecretInPath(answers: Answers, secrets: Secrets): boolean {
  const existing = existingPathsIn(answers)
  const fileNames = new Set([...existing].flatMap(segmentsOf))
  const queried = new Set([...answers.keys()].map(argumentOf))
  const missing = [...queried].flatMap((path) =>
    typeof path === 'string' && !existing.has(path) ? `/${segmentsOf(path).join('/')}` : [],
  )
  if (!hasSecret(missing.join('\n'), secrets)) return false
  return missing.some((path) => {
    const segments = segmentsOf(path)
    const firstUnknown = segments.findIndex((name) => !fileNames.has(name))
    // The whole path is masked, because a secret may begin with the name of an existing folder.
    return firstUnknown >= 0 && !secrets.mask(path).endsWith(segments.slice(firstUnknown).join('/'))
  })
}

/** Undefined unless every query has the answer with which the value was stored. */
export function loadVerified(store: Store, key: string, { ask }: Pick<Trace, 'ask'>): unknown {
  const queries = store.get(key) as readonly string[] | undefined
  return queries && store.get(valueKey(key, queries, queries.map(ask)))
}

export function saveVerified(store: Store, key: string, answers: Answers, value: unknown, secrets?: Secrets): void {
  const queries = [...answers.keys()]
  if (queries.some((query) => hasSecretInAddress(query, secrets))) return
  if (secrets && hasSecretInPath(answers, secrets)) return
  store.set(valueKey(key, queries, [...answers.values()]), value)
  store.set(key, queries)
}
