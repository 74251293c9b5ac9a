/**
 * Parses image references (`registry/repository:tag@digest`) to default `imagePullPolicy`, which is Always for
 * `latest`. Invalid references are reported later, by the kubelet.
 *
 * Upstream: pkg/util/parsers/parsers.go, github.com/distribution/reference
 */
const SEPARATED = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const DOMAIN_PART = '(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])'
const DOMAIN = `(?:${DOMAIN_PART}(?:\\.${DOMAIN_PART})*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?`
const REFERENCE = new RegExp(
  `^(?:(${DOMAIN})/)?(${SEPARATED}(?:/${SEPARATED})*)(?::([\\w][\\w.-]{0,127}))?(?:@([A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}))?$`,
)

export interface ImageName {
  readonly repository: string
  readonly tag: string
  readonly digest: string
}

/** Returns undefined for an invalid reference. Without a tag or digest, the tag is `latest`. */
export function parseImageName(image: string): ImageName | undefined {
  const match = REFERENCE.exec(image)
  if (!match || /^[a-f0-9]{64}$/.test(image)) return undefined
  const [, domain, path, tag = '', digest = ''] = match
  if ((domain ? path! : `library/${path}`).length > 255) return undefined
  return { repository: domain ? `${domain}/${path}` : path!, tag: tag || (digest ? '' : 'latest'), digest }
}

export const pullPolicyOf = (image: string): 'Always' | 'IfNotPresent' =>
  parseImageName(image)?.tag === 'latest' ? 'Always' : 'IfNotPresent'
