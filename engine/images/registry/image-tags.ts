/**
 * Which tags a public image has: `1.27.5`, `1.27` and `1` for its versions, and words behind them for what they are built on, as in
 * `3.12-slim-bookworm`.
 *
 * Upstream: github.com/docker-library/official-images
 * Left out: versions before their release. One that was skipped counts as published, and so does any word that another image has.
 */
export interface TagMeaning {
  /** `1.27.5`, also for `1.27-alpine` */
  readonly version: string
  readonly isAlpine: boolean
}

/** Instead of a list of versions: there are too many, and whatever looks like a version is one. */
export const ANY_VERSION = '*'

const NEWEST = /^(latest|stable|mainline|lts|current)$/

const VARIANT =
  /^(alpine[\d.]*|slim|trixie|bookworm|bullseye|buster|stretch|jessie|sid|resolute|noble|jammy|focal|bionic|xenial|trusty|\d{8}|glibc|musl|uclibc|perl|otel|apache|fpm|cli|zts|php[\d.]+|management|(jdk|jre)\d*|temurin|corretto|openjdk|ubi\d*|oracle|oraclelinux\d|ubuntu|debian|community|enterprise|standalone)$/

type Series = readonly [name: string, last?: string]

const newestOf = ([name, last]: Series): string => (last === undefined ? name : `${name}.${last}`)

/** Undefined when it has never been. Undefined as `asked`: the newest. */
function versionIn(versions: string, asked: string | undefined): string | undefined {
  if (versions === ANY_VERSION) return asked ?? '1'
  const series = versions.split(' ').map((text) => text.split(':') as unknown as Series)
  const isMeant = ([name, last]: Series) =>
    asked === undefined || asked === name || (last !== undefined && name.startsWith(`${asked}.`))
  const meant = series.findLast(isMeant)
  if (meant) return newestOf(meant)
  const isOlder = ([name, last = '']: Series) =>
    asked!.startsWith(`${name}.`) && Number(asked!.slice(name.length + 1).split('.', 1)[0]) <= Number(last)
  return series.some(isOlder) ? asked : undefined
}

/** Undefined when there is no such tag. */
export function readTag(tag: string, versions: string): TagMeaning | undefined {
  const [first = '', ...rest] = tag.split('-')
  const asked = /^v?\d+(\.\d+)*$/.test(first) ? first : undefined
  const variants = asked !== undefined || NEWEST.test(first) ? rest : [first, ...rest]
  const version = variants.every((word) => VARIANT.test(word)) ? versionIn(versions, asked) : undefined
  return version === undefined ? undefined : { version, isAlpine: variants.some((word) => word.startsWith('alpine')) }
}

/** All that say only a version. */
export const plainTags = (versions: string): readonly string[] =>
  versions.split(' ').flatMap((text) => {
    const [name = '', last] = text.split(':')
    const patches = last === undefined ? [] : Array.from({ length: Number(last) + 1 }, (_, patch) => `${name}.${patch}`)
    return [name, ...patches]
  })
