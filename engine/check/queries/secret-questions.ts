/** The questions of a stored query are written to the disk, so this decides whether they may hold a secret. */
import { unique } from '../../std/lists.ts'
import { segmentsOf } from '../model/files/paths.ts'
import type { Read } from '../model/files/query-store.ts'
import { isShortWord, type Secrets } from '../model/objects/secrets.ts'
import { isFailure } from './reads.ts'

/** The user name or the query string of a URL may be a token. A path that was made from a URL has only one slash. */
const URL_WITH_CREDENTIAL = /\w:\/+(?!git@)[^/"]*@|\w:\/[^"]*[?&](?!(?:ref|version|timeout|submodules)=)/

/** The pattern takes quadratic time, so a longer URL is not searched. */
const MAX_URL_LENGTH = 2000

const mayHaveCredential = (address: string): boolean =>
  address.includes(':/') && (address.length > MAX_URL_LENGTH || URL_WITH_CREDENTIAL.test(address))

const showsExistingPath = ({ method, answer }: Read): boolean =>
  (method === 'stat' || method === 'read') && answer !== undefined && !isFailure(answer)

/** A variable of Flux or a value of a chart can become part of a remote source, a missing path or the name of an object. */
function computedAddresses(reads: readonly Read[], existing: ReadonlySet<string>): readonly string[] {
  const parameters = new Set(reads.flatMap((read) => read.parameters))
  return [...parameters].flatMap((parameter) => {
    if (typeof parameter !== 'string') return JSON.stringify(parameter) ?? []
    return existing.has(parameter) ? [] : `/${parameter}`
  })
}

const FILE_INPUTS = ['files', 'base', 'baseFiles', 'unrecorded']

/** The host in the URL of a Secret is looked up as a Service. */
const namesOfObjects = (reads: readonly Read[]): readonly string[] =>
  unique(reads.flatMap(({ input, parameters }) => (FILE_INPUTS.includes(input) ? [] : parameters))).filter(
    (parameter) => typeof parameter === 'string',
  )

export function mayRevealSecret(reads: readonly Read[], secrets: Secrets | undefined): boolean {
  const existing = new Set(reads.filter(showsExistingPath).map(({ parameters }) => String(parameters[0])))
  const addresses = computedAddresses(reads, existing)
  if ([...existing, ...addresses].some(mayHaveCredential)) return true
  if (!secrets) return false
  if (namesOfObjects(reads).some((name) => !isShortWord(name) && secrets.mask(name) !== name)) return true
  const all = addresses.join('\n')
  if (secrets.mask(all) === all) return false
  const fileNames = new Set([...existing].flatMap(segmentsOf))
  // A Secret that holds `/config` or `/jenkins` does not make every path through such a folder secret.
  const isHarmless = (name: string): boolean => fileNames.has(name) || isShortWord(name)
  return addresses.some((address) => {
    // The whole address is masked, because a secret may span several names.
    const masked = secrets.mask(address)
    return address.split(/[/"]/).some((name) => !isHarmless(name) && !masked.includes(name))
  })
}
