/**
 * Admission for CertificateSigningRequests. Approving or signing requires permission on the signer or its domain, and
 * client certificates for system:masters are forbidden.
 *
 * Upstream: plugin/pkg/admission/certificates/{approval,signing,subjectrestriction}
 */
import { equalJson } from '../../api/equal.ts'
import type { CertificateSigningRequest } from '../../api/types.generated.ts'
import { readRequest } from '../../kinds/certificates/request.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { isAllowed } from '../permission.ts'
import { forbidden } from '../refusals.ts'

type Trust = 'approve' | 'sign'

function isTrusted({ request: { user }, store }: Exchange, verb: Trust, signer: string): boolean {
  const asked = { user, verb, group: 'certificates.k8s.io', resource: 'signers', subresource: '', namespace: '' }
  const domain = signer.split('/', 1)[0]
  return [signer, `${domain}/*`].some((name) => isAllowed(store, { ...asked, name }))
}

const requireTrust =
  (verb: Trust): Stage =>
  (exchange) => {
    const { metadata, spec } = exchange.old as CertificateSigningRequest
    const signer = spec?.signerName ?? ''
    return isTrusted(exchange, verb, signer)
      ? exchange
      : forbidden(
          exchange.resource,
          metadata.name,
          `user not permitted to ${verb} requests with signerName ${JSON.stringify(signer)}`,
        )
  }

export const checkApproval: Stage = requireTrust('approve')

const checkSigner = requireTrust('sign')

/** Only changes to the certificate or the conditions need the sign permission. */
export const checkSigning: Stage = (exchange, server, at) => {
  const [now, before] = [exchange.object as CertificateSigningRequest, exchange.old as CertificateSigningRequest]
  const isSame = (field: 'certificate' | 'conditions') => equalJson(now.status?.[field], before.status?.[field])
  return isSame('certificate') && isSame('conditions') ? exchange : checkSigner(exchange, server, at)
}

const FOR_CLIENTS = 'kubernetes.io/kube-apiserver-client'
const MASTERS = 'system:masters'

export const checkSubject: Stage = (exchange) => {
  const { metadata, spec } = exchange.object as CertificateSigningRequest
  const isMaster = readRequest(spec.request).subject.organization?.includes(MASTERS) ?? false
  return isMaster && spec.signerName === FOR_CLIENTS
    ? forbidden(exchange.resource, metadata.name, `use of ${FOR_CLIENTS} signer with ${MASTERS} group is not allowed`)
    : exchange
}
