/**
 * The `clusterTrustBundle` and `podCertificate` sources of a projected volume. The first joins the certificates of
 * ClusterTrustBundles. For the second, the kubelet creates a PodCertificateRequest, and the Pod waits until a signer
 * has issued it.
 *
 * A machine with `isStandIn` represents a node of the user's real cluster, whose signers are unknown. There, placeholders
 * take the place of what is missing.
 *
 * Upstream: pkg/volume/projected, pkg/kubelet/clustertrustbundle, pkg/kubelet/podcertificate
 * Left out: the renewal of a certificate, which a NotModelled Event reports; `keyType`, because every request is for an
 * RSA key, whose private part does not exist; the random order of a bundle's certificates.
 */

import { matchesSelector } from '../../../api/selector.ts'
import type {
  ClusterTrustBundle,
  ClusterTrustBundleProjection,
  Pod,
  PodCertificateProjection,
  PodCertificateRequest,
} from '../../../api/types.generated.ts'
import { CERTIFICATE } from '../../../kinds/core/serviceaccount/certificate.ts'
import { encodeBase64, utf8Bytes } from '../../../std/base64.ts'
import { certificateRequestText, pemBytes, pemText } from '../../../std/certificate.ts'
import { derOf, TAGS } from '../../../std/der.ts'
import { goQuote } from '../../../std/go-text.ts'
import { hexId } from '../../../std/hex-id.ts'
import { type NodeContext, recordEvent } from '../../node-context.ts'
import type { MissingReference } from '../envvars/missing-reference.ts'
import { CERTIFICATE_REQUESTS, TRUST_BUNDLES } from './projection.ts'

/** The text of each file, by its path in the volume. */
export type ProjectedTexts = readonly (readonly [path: string, text: string])[]

const CERTIFICATE_BLOCK = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g

/** The distinct certificates of a text, without the comments between them. */
const certificatesIn = (text: string): string =>
  [...new Set(text.match(CERTIFICATE_BLOCK))].map((block) => `${block}\n`).join('')

function selectedBundles(
  { env: { view } }: NodeContext,
  { name, signerName, labelSelector }: ClusterTrustBundleProjection,
): readonly ClusterTrustBundle[] {
  if (name !== undefined) return [view.get<ClusterTrustBundle>(TRUST_BUNDLES, name) ?? []].flat()
  // A missing selector selects nothing, and an empty one everything.
  return view
    .list<ClusterTrustBundle>(TRUST_BUNDLES)
    .filter(({ metadata, spec }) => spec.signerName === signerName && matchesSelector(labelSelector, metadata.labels))
}

export function trustBundleTexts(
  ctx: NodeContext,
  source: ClusterTrustBundleProjection,
): ProjectedTexts | MissingReference {
  const { name, optional, path } = source
  const bundles = selectedBundles(ctx, source)
  if (bundles.length > 0 || optional)
    return [[path, certificatesIn(bundles.map(({ spec }) => spec.trustBundle).join('\n'))]]
  if (ctx.machine.isStandIn) return [[path, CERTIFICATE]]
  return {
    problem:
      name === undefined
        ? 'combination of signerName and labelSelector matched zero ClusterTrustBundles'
        : `while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "${name}" not found`,
  }
}

/** One `podCertificate` source of a Pod. */
export interface CertificateSource {
  readonly pod: Pod
  readonly volume: string
  readonly index: number
  readonly projection: PodCertificateProjection
}

/** The key and the request's name are derived from this, so the kubelet needs no record of them. */
const secretOf = ({ env }: NodeContext, { pod, volume, index }: CertificateSource): string =>
  hexId(env.draw, 'pod certificate', pod.metadata.uid, volume, index)

const requestNameOf = (ctx: NodeContext, source: CertificateSource): string =>
  `req-${secretOf(ctx, source).slice(0, 5)}`

const RSA_EXPONENT = [1, 0, 1]
/** The smallest modulus that the API server accepts has 3072 bits. */
const MODULUS_BYTES = 384

/** A real signer parses the key, so it has the form of an RSA public key. Its modulus has the top bit set, and is odd. */
function keyOf(ctx: NodeContext, source: CertificateSource): readonly number[] {
  const middle = utf8Bytes(''.padEnd(MODULUS_BYTES - 2, secretOf(ctx, source)))
  // The leading zero makes the integer positive.
  return derOf(TAGS.sequence, derOf(TAGS.integer, [0, 0xff, ...middle, 1]), derOf(TAGS.integer, RSA_EXPONENT))
}

function createRequest(ctx: NodeContext, source: CertificateSource): void {
  const { view } = ctx.env
  const { metadata, spec } = source.pod
  const { namespace = '', name: podName, uid: podUID } = metadata
  const { signerName, maxExpirationSeconds, userAnnotations } = source.projection
  const serviceAccountName = spec.serviceAccountName ?? 'default'
  const name = requestNameOf(ctx, source)
  const stub = certificateRequestText({ subject: [], key: keyOf(ctx, source) })
  const body = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'PodCertificateRequest',
    metadata: {
      name,
      generateName: 'req-',
      namespace,
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: podName, uid: podUID }],
    },
    spec: {
      signerName,
      podName,
      podUID,
      serviceAccountName,
      serviceAccountUID: view.get('serviceaccounts', `${namespace}/${serviceAccountName}`)?.metadata.uid ?? '',
      nodeName: ctx.machine.name,
      nodeUID: view.get('nodes', ctx.machine.name)?.metadata.uid ?? '',
      ...(maxExpirationSeconds !== undefined && { maxExpirationSeconds }),
      stubPKCS10Request: encodeBase64(pemBytes(stub, 'CERTIFICATE REQUEST')),
      ...(userAnnotations && { unverifiedUserAnnotations: userAnnotations }),
    },
  }
  const request = { verb: 'create', resource: CERTIFICATE_REQUESTS, namespace, name, body } as const
  ctx.effects.push({ kind: 'request', request })
}

function credentialTexts(ctx: NodeContext, source: CertificateSource, chain: string): ProjectedTexts {
  const { credentialBundlePath, keyPath, certificateChainPath } = source.projection
  const key = pemText('PRIVATE KEY', keyOf(ctx, source))
  const files = [
    [credentialBundlePath, key + chain],
    [keyPath, key],
    [certificateChainPath, chain],
  ] as const
  return files.flatMap(([path, text]) => (path ? [[path, text] as const] : []))
}

const requestOf = (ctx: NodeContext, source: CertificateSource): PodCertificateRequest | undefined =>
  ctx.env.view.get(CERTIFICATE_REQUESTS, `${source.pod.metadata.namespace}/${requestNameOf(ctx, source)}`)

const outcomeOf = (request: PodCertificateRequest | undefined) => request?.status?.conditions?.[0]

export function podCertificateTexts(ctx: NodeContext, source: CertificateSource): ProjectedTexts | MissingReference {
  if (ctx.machine.isStandIn) return credentialTexts(ctx, source, CERTIFICATE)
  const request = requestOf(ctx, source)
  const outcome = outcomeOf(request)
  if (!outcome) return { problem: 'credential bundle is not issued yet' }
  const { type, reason = '', message = '' } = outcome
  if (type === 'Issued') return credentialTexts(ctx, source, certificatesIn(request?.status?.certificateChain ?? ''))
  const details = `reason=${goQuote(reason)} message=${goQuote(message)}`
  return { problem: `PodCertificateRequest was permanently ${type.toLowerCase()}: ${details}` }
}

const NO_RENEWAL = 'kubefold does not model the renewal of a podCertificate: the Pod keeps its first certificate'

/** Runs at each attempt to mount the volume. It creates the request if there is none. */
export function requestPodCertificate(ctx: NodeContext, source: CertificateSource): void {
  if (ctx.machine.isStandIn) return
  const request = requestOf(ctx, source)
  if (!request) createRequest(ctx, source)
  else if (outcomeOf(request)?.type === 'Issued') recordEvent(ctx, source.pod, 'Warning', 'NotModelled', NO_RENEWAL)
}
