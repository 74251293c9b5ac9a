/**
 * Admission for CertificateSigningRequests. Approving or signing requires permission on the signer or its domain, and
 * client certificates for system:masters are forbidden.
 *
 * Upstream: plugin/pkg/admission/certificates/{approval,signing,subjectrestriction}
 */

import type { CertificateSigningRequest } from '../../api/types.generated.ts'
import { CLIENT_SIGNER } from '../../api/well-known-names.ts'
import { readRequest } from '../../kinds/certificates/request.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { isAllowed } from '../authorizer.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { forbidden } from '../status-errors.ts'

type SignerVerb = 'approve' | 'sign'

function isAuthorizedForSigner(
  { request: { user }, store }: RequestContext,
  verb: SignerVerb,
  signer: string,
): boolean {
  const attributes = { user, verb, group: 'certificates.k8s.io', resource: 'signers', subresource: '', namespace: '' }
  const domain = signer.split('/', 1)[0]
  return [signer, `${domain}/*`].some((name) => isAllowed(store, { ...attributes, name }))
}

const requireSignerPermission =
  (verb: SignerVerb): Stage =>
  (ctx) => {
    const { metadata, spec } = ctx.old as CertificateSigningRequest
    const signer = spec?.signerName ?? ''
    return isAuthorizedForSigner(ctx, verb, signer)
      ? ctx
      : forbidden(
          ctx.resource,
          metadata.name,
          `user not permitted to ${verb} requests with signerName ${JSON.stringify(signer)}`,
        )
  }

export const checkApproval: Stage = requireSignerPermission('approve')

const checkSigner = requireSignerPermission('sign')

/** Only changes to the certificate or the conditions need the sign permission. */
export const checkSigning: Stage = (ctx, server, env) => {
  const current = ctx.object as CertificateSigningRequest
  const before = ctx.old as CertificateSigningRequest
  const isSame = (field: 'certificate' | 'conditions') => jsonEquals(current.status?.[field], before.status?.[field])
  return isSame('certificate') && isSame('conditions') ? ctx : checkSigner(ctx, server, env)
}

const MASTERS = 'system:masters'

export const checkSubject: Stage = (ctx) => {
  const { metadata, spec } = ctx.object as CertificateSigningRequest
  const isMaster = readRequest(spec.request).subject.organization?.includes(MASTERS) ?? false
  return isMaster && spec.signerName === CLIENT_SIGNER
    ? forbidden(ctx.resource, metadata.name, `use of ${CLIENT_SIGNER} signer with ${MASTERS} group is not allowed`)
    : ctx
}
