/**
 * Reads why a node could not pull an image. Simulated nodes use the words of containerd.
 *
 * Parses text from: containerd, CRI-O and cri-dockerd, and the answers of registries that they pass on.
 */

/**
 * Each type of error with its pattern. The first match counts. The kubelet lists one error for each set of credentials that it has tried,
 * so a message may have several, and those about the image come before those about access. If a pattern has a group `text`, only that part
 * is quoted.
 */
const PULL_ERRORS = [
  ['short-name', /short name mode is enforcing|did not resolve to an alias|short-name resolution enforced/],
  [
    'no-platform',
    /no match for platform in manifest|no matching manifest for|no image found in (?:manifest list|image index)/,
  ],
  ['schema-1', /schema 1 images? |no longer supported since containerd|manifest version 2, schema 1|prettyjws not/i],
  ['signature', /Source image rejected|signature validation failed|image verifier \S{1,100} blocked pull/],
  ['disk-full', /no space left on device/],
  ['rate-limit', /429 Too Many Requests|toomanyrequests: |too many requests to registry|pull rate limit/i],
  ['plain-http', /server gave HTTP response to HTTPS client/],
  ['certificate', /x509: (?:certificate|cannot validate)[a-z ]{0,40}/],
  ['no-repository', /name unknown|repository (?:\S{1,400} )?not found|repository name not known/i],
  ['no-manifest', /manifest unknown|(?:manifest for|unknown: artifact) \S{1,400} not found|was deleted or has expired/],
  // containerd also says "not found" of a layer, a snapshot or a program, but not while it resolves the name.
  ['no-reference', /failed to resolve (?:reference|image)(?: "[^"]{1,500}")?: \S{1,500}: (?<text>not found)/],
  ['throttled', /pull QPS exceeded/],
  ['unknown-host', /: no such host/],
  ['dns', /server misbehaving|Temporary failure in name resolution|: Try again|:53: (?:read|i\/o|dial|write)/],
  ['refused', /connection refused/],
  ['timeout', /i\/o timeout|TLS handshake timeout|Client\.Timeout|timed out|no route to host|network is unreachable/],
  [
    'registry-down',
    /\b50[0234] \(?(?:Internal Server Error|Bad Gateway|Service Unavailable|Gateway Time-?out)\)?|registry is unavailable\.?$/,
  ],
  ['interrupted', /connection reset by peer|unexpected EOF|": (?<text>EOF)\b/],
  ['too-slow', /context (?:canceled|deadline exceeded)/],
  ['unpack', /failed to extract layer|processing tar file/],
  ['no-credentials', /no basic auth credentials/],
  ['rejected', /incorrect username or password|invalid username\/password|authorization token has expired/],
  ['denied', /pull access denied|requested access to the resource is denied/],
  [
    'unauthorized',
    /401 \(?Unauthorized\)?|\bunauthorized: |: unauthorized\b|authentication required|not include a token/,
  ],
  ['forbidden', /403 \(?Forbidden\)?|StatusCode: 403|HTTP 403|(?<!permission )\bdenied: |: denied\b/],
] as const

export type PullErrorType = (typeof PULL_ERRORS)[number][0]

export interface PullError {
  readonly type: PullErrorType
  /** The words of the message that show it. */
  readonly text: string
  /** Undefined if the message does not tell whether the runtime has sent credentials. */
  readonly hasSentCredentials: boolean | undefined
}

const MAX_MESSAGE_LENGTH = 8000

/** CRI-O puts the errors of mirrors in brackets, before that of the registry itself. */
const withoutMirrors = (message: string): string =>
  message.includes('Mirrors also failed') ? message.slice(message.lastIndexOf(']): ') + 1) : message

/** containerd asks for an OAuth token only if it has credentials. */
function hasSentCredentials(message: string): boolean | undefined {
  if (message.includes('fetch oauth token')) return true
  return message.includes('fetch anonymous token') ? false : undefined
}

export function parsePullError(whole: string): PullError | undefined {
  const message = withoutMirrors(whole.slice(0, MAX_MESSAGE_LENGTH))
  for (const [type, pattern] of PULL_ERRORS) {
    const match = pattern.exec(message)
    const text = match?.groups?.text ?? match?.[0]
    if (text) return { type, text: text.replace(/^: /, '').trim(), hasSentCredentials: hasSentCredentials(message) }
  }
  return undefined
}

/** Whether the message is empty or only `Back-off pulling image "…"`. An older kubelet says no more than that between two attempts. */
export const isBareBackOff = (message: string): boolean => /^(?:Back-off pulling image "[^"]*")?$/.test(message)

/** Tells the Event that has the runtime's error from those that only name the state, such as `Error: ErrImagePull`. */
export const isPullFailureOf = (image: string, message: string): boolean =>
  message.includes(`Failed to pull image "${image}"`)
