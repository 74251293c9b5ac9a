/**
 * Stores a value with the queries that it depends on (`trace.ts`). One entry lists the queries, and the value's key has all their answers.
 * No answer is stored, not even as a digest: that of a small file would let its secret be guessed without the rest of the input.
 */
import { isShortWord } from '../../engine/check/load/secrets/copies.ts'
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

const mayHaveCredential = (query: string): boolean =>
  query.includes(':/') && (query.length > MAX_URL_QUERY_LENGTH || URL_WITH_CREDENTIAL.test(query))

/** The remote sources, and the paths that do not exist. A variable of Flux or a value of a chart can become part of either. */
function computedAddresses(answers: Answers, existing: ReadonlySet<string>): readonly string[] {
  return [...answers.keys()].flatMap((query) => {
    if (isAboutRemoteSource(query)) return query
    const path = argumentOf(query)
    return typeof path === 'string' && !existing.has(path) ? `/${path}` : []
  })
}

function hasSecretInAddress(answers: Answers, { mask }: Secrets): boolean {
  const existing = existingPathsIn(answers)
  const addresses = [...new Set(computedAddresses(answers, existing))]
  const all = addresses.join('\n')
  if (mask(all) === all) return false
  const fileNames = new Set([...existing].flatMap(segmentsOf))
  // A Secret that holds `/config` or `/jenkins` does not make every path through such a folder secret.
  const isHarmless = (name: string): boolean => fileNames.has(name) || isShortWord(name)
  return addresses.some((address) => {
    // The whole address is masked, because a secret may span several names.
    const masked = mask(address)
    return address.split(/[/"]/).some((name) => !isHarmless(name) && !masked.includes(name))
  })
}

/** Undefined unless every query has the answer with which the value was stored. */
export function loadVerified(store: Store, key: string, { ask }: Pick<Trace, 'ask'>): unknown {
  const queries = store.get(key) as readonly string[] | undefined
  return queries && store.get(valueKey(key, queries, queries.map(ask)))
}

export function saveVerified(store: Store, key: string, answers: Answers, value: unknown, secrets?: Secrets): void {
  const queries = [...answers.keys()]
  if (queries.some(mayHaveCredential)) return
  if (secrets && hasSecretInAddress(answers, secrets)) return
  store.set(valueKey(key, queries, [...answers.values()]), value)
  store.set(key, queries)
}
