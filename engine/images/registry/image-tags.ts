/**
 * Decides which tags of a public image exist: versions (`1.27.5`, `1.27`, `1`) with optional variant suffixes, as in
 * `3.12-slim-bookworm`.
 *
 * Upstream: github.com/docker-library/official-images
 * Left out: pre-releases. Skipped patch versions count as published, and every variant is accepted for every image.
 */
export interface ResolvedTag {
  /** `1.27.5`, also for `1.27-alpine` */
  readonly version: string
  readonly isAlpine: boolean
}

/** Used in place of a version list to accept any version. */
export const ANY_VERSION = '*'

const NEWEST = /^(latest|stable|mainline|lts|current)$/

const VARIANT =
  /^(alpine[\d.]*|slim|trixie|bookworm|bullseye|buster|stretch|jessie|sid|resolute|noble|jammy|focal|bionic|xenial|trusty|\d{8}|glibc|musl|uclibc|perl|otel|apache|fpm|cli|zts|php[\d.]+|management|(jdk|jre)\d*|temurin|corretto|openjdk|ubi\d*|oracle|oraclelinux\d|ubuntu|debian|community|enterprise|standalone)$/

/** A release series and its last patch number. In a version list, `1.27:5` stands for 1.27.0 to 1.27.5. */
type Series = readonly [name: string, last?: string]

function parseSeries(text: string): Series {
  const [name = '', last] = text.split(':')
  return last === undefined ? [name] : [name, last]
}

const newestOf = ([name, last]: Series): string => (last === undefined ? name : `${name}.${last}`)

/**
 * Resolves a requested version, or the newest if `requested` is undefined. Returns undefined if it was never released.
 */
function resolveVersion(versions: string, requested: string | undefined): string | undefined {
  if (versions === ANY_VERSION) return requested ?? '1'
  const series = versions.split(' ').map(parseSeries)
  const isMatch = ([name, last]: Series) =>
    requested === undefined || requested === name || (last !== undefined && name.startsWith(`${requested}.`))
  const match = series.findLast(isMatch)
  if (match) return newestOf(match)
  const isOlder = ([name, last = '']: Series) =>
    requested!.startsWith(`${name}.`) && Number(requested!.slice(name.length + 1).split('.', 1)[0]) <= Number(last)
  return series.some(isOlder) ? requested : undefined
}

/** Returns undefined if the tag does not exist. */
export function resolveTag(tag: string, versions: string): ResolvedTag | undefined {
  const [first = '', ...rest] = tag.split('-')
  const requested = /^v?\d+(\.\d+)*$/.test(first) ? first : undefined
  const variants = requested !== undefined || NEWEST.test(first) ? rest : [first, ...rest]
  const version = variants.every((variant) => VARIANT.test(variant)) ? resolveVersion(versions, requested) : undefined
  return version === undefined
    ? undefined
    : { version, isAlpine: variants.some((variant) => variant.startsWith('alpine')) }
}

/** Lists all tags without a variant suffix. */
export const versionTags = (versions: string): readonly string[] =>
  versions.split(' ').flatMap((text) => {
    const [name = '', last] = text.split(':')
    const patches = last === undefined ? [] : Array.from({ length: Number(last) + 1 }, (_, patch) => `${name}.${patch}`)
    return [name, ...patches]
  })
