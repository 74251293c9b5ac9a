/** Content that a repository refers to and does not hold. The engine never downloads it: it asks its file tree for a local copy. */

interface ResolvedByTool {
  /** Flux resolves the source. Its ranges count only versions with three parts, and it does not look for a chart's OCI layer. */
  readonly isForFlux?: boolean | undefined
}

/** A chart in a Helm repository (`https://…`) or below a path of an OCI registry (`oci://…`). */
export interface ChartSource extends ResolvedByTool {
  readonly type: 'chart'
  readonly repository: string
  readonly name: string
  /** An exact version or a range. Without one, the newest stable version. */
  readonly version?: string | undefined
}

/** An OCI artifact, such as a Helm chart or the output of `flux push artifact`. A digest beats a range, which beats a tag. */
export interface OciSource extends ResolvedByTool {
  readonly type: 'oci'
  readonly url: string
  readonly digest?: string | undefined
  readonly semver?: string | undefined
  /** A regular expression that selects the tags to which `semver` applies. */
  readonly semverFilter?: string | undefined
  readonly tag?: string | undefined
  /** The layer to unpack. By default, that of a chart, or else the first one. */
  readonly mediaType?: string | undefined
}

export interface GitSource extends ResolvedByTool {
  readonly type: 'git'
  readonly url: string
  /** A branch, a tag, a full reference name or a commit. Without this and `semver`, the default branch. */
  readonly ref?: string | undefined
  /** A range. The tag with the highest version in it is used. */
  readonly semver?: string | undefined
  /** `semver` applies only to the tags that start with this, and to the rest of their names. */
  readonly tagPrefix?: string | undefined
  readonly includesSubmodules?: boolean | undefined
}

/** One file. */
export interface UrlSource {
  readonly type: 'url'
  readonly url: string
}

/** A chart, an OCI artifact, a git repository or a URL that the checked manifests refer to. */
export type RemoteSource = ChartSource | OciSource | GitSource | UrlSource

/** What a source with `isForFlux` resolved to. */
export interface SourceResolution {
  /** A version, a tag, or the start of a commit or a digest. */
  readonly version: string
  /** A commit, or the digest of an OCI manifest or of a chart's archive. */
  readonly revision: string
  /** The index of the Helm repository gives another digest. */
  readonly hasWrongDigest: boolean
}

export type Located =
  /** `path` is a file for a URL, the folder with Chart.yaml for a chart (also in an OCI artifact), and else the unpacked folder. */
  | { readonly state: 'present'; readonly path: string; readonly resolution?: SourceResolution }
  | { readonly state: 'not-fetched' }
  /** The server answered that there is no such chart, version or reference, so the deployment would fail too. */
  | { readonly state: 'not-found'; readonly message: string }
  /** It could not be downloaded here, which says nothing about the cluster. */
  | { readonly state: 'unavailable'; readonly message: string }

/** Local copies appear in the file tree below this folder, under the same path on every machine. */
export const REMOTE_ROOT = '/<remote>'

export const isRemotePath = (path: string): boolean => path.startsWith(`${REMOTE_ROOT}/`)

const withVersion = (address: string, version: string | undefined): string =>
  version ? `${address} (${version})` : address

/** Removes `user:password@` and the query, which can hold a token. The user name of an SSH address is no secret, and stays. */
const withoutSecrets = (address: string): string =>
  address.replace(/^(?!ssh:\/\/[\w.-]+@)([\w+]+:\/\/)[^/]*@/, '$1').replace(/\?.*/s, '')

/** `oci://ghcr.io/acme/charts/web (1.2.x)`, without the credentials that a URL may contain. */
export function sourceText(source: RemoteSource): string {
  const shown =
    source.type === 'chart'
      ? `${withoutSecrets(source.repository).replace(/\/$/, '')}/${source.name}`
      : withoutSecrets(source.url)
  if (source.type === 'chart') return withVersion(shown, source.version)
  if (source.type === 'oci') return withVersion(shown, source.digest ?? source.semver ?? source.tag)
  return source.type === 'git' ? withVersion(shown, source.semver ?? source.ref) : shown
}
