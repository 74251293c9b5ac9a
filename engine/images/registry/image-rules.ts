/**
 * Finds the `ImageRule` that applies to an image reference. A rule is a user's setting for how the images that match a
 * glob pattern behave in the simulation.
 */
import { memoizeByString } from '../../std/cache.ts'
import type { ImageReference } from './image-reference.ts'
import type { ImageRule, ImageSettings } from './image-settings.ts'

const piecesOf = memoizeByString((pattern) => pattern.split('*'))

/** Glob matching in which `*` matches any characters, including `/`. It never backtracks. */
export function matchesGlob(pattern: string, text: string): boolean {
  const pieces = piecesOf(pattern)
  if (pieces.length === 1) return pattern === text
  if (!text.startsWith(pieces[0]!)) return false
  let position = pieces[0]!.length
  for (const piece of pieces.slice(1, -1)) {
    const found = text.indexOf(piece, position)
    if (found < 0) return false
    position = found + piece.length
  }
  const last = pieces.at(-1)!
  return text.length - last.length >= position && text.endsWith(last)
}

/** Every way to write the reference: with and without the default registry, the tag and the digest. */
function spellingsOf({ repository, registry, path, tag, digest }: ImageReference): readonly string[] {
  const short = path.replace(/^library\//, '')
  const names = registry === 'docker.io' ? [repository, path, short, `docker.io/${short}`] : [repository]
  const tagged = tag === undefined ? '' : `:${tag}`
  const pinned = digest === undefined ? '' : `@${digest}`
  return names.flatMap((name) => [name, name + tagged, name + pinned, name + tagged + pinned])
}

/** A pattern without a tag matches every tag, and `name:*` also matches a reference that has only a digest. */
export const matchesImage = (pattern: string, reference: ImageReference): boolean =>
  spellingsOf(reference).some((spelling) => matchesGlob(pattern.replace(/:\*$/, ''), spelling))

const CLUSTER_COMPONENT =
  /^(?:docker\.io\/(?:kubefold\/|rancher\/local-path-provisioner$)|ghcr\.io\/flannel-io\/|(?:docker|quay)\.io\/calico\/|registry\.k8s\.io\/(?:coredns\/|etcd$|kube-(?:apiserver|controller-manager|scheduler|proxy)$|metrics-server\/|networking\/kube-network-policies$|sig-storage\/))/

/** Whether the simulated cluster itself runs this image. */
export const isClusterComponent = ({ repository }: ImageReference): boolean => CLUSTER_COMPONENT.test(repository)

/** Patterns that start with `*` describe the user's images, so they skip the cluster's own components. */
export const appliesTo = (
  { match, container: only }: ImageRule,
  reference: ImageReference,
  container?: string,
): boolean =>
  (only === undefined || only === container) &&
  matchesImage(match, reference) &&
  !(match.startsWith('*') && isClusterComponent(reference))

const TRAIT_FIELDS: readonly string[] = ['keepsData', 'needsQuorum', 'mustBeSingle', 'user']

/** A rule with nothing but `match` asks for a stand-in, and one that only states traits does not. */
export function onlyStatesTraits(rule: ImageRule): boolean {
  const fields = Object.keys(rule).filter((field) => field !== 'match' && field !== 'container')
  return fields.length > 0 && fields.every((field) => TRAIT_FIELDS.includes(field))
}

/** The first rule that matches and says how the container runs. */
export const ruleFor = (
  { rules }: Pick<ImageSettings, 'rules'>,
  reference: ImageReference,
  container?: string,
): ImageRule | undefined => rules.find((rule) => appliesTo(rule, reference, container) && !onlyStatesTraits(rule))
