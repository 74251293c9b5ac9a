/**
 * Automatically approves kubelet client CertificateSigningRequests: the first one, made with a bootstrap token, and
 * renewals made by the node itself. RBAC decides who is eligible.
 *
 * Upstream: pkg/controller/certificates/approver/sarapprove.go
 * Left out: a real SubjectAccessReview. Only ClusterRoleBindings to the default roles are checked, by role name.
 */
import type { CertificateSigningRequest, ClusterRoleBinding } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { timestamp } from '../../std/time.ts'

const ROLE = 'system:certificates.k8s.io:certificatesigningrequests:'
const BINDINGS = 'clusterrolebindings.rbac.authorization.k8s.io'

const SYSTEM_MASTERS = 'system:masters'

function isGranted(view: View, { spec }: CertificateSigningRequest, role: string): boolean {
  const identities = [spec.username, ...(spec.groups ?? [])]
  if (identities.includes(SYSTEM_MASTERS)) return true
  const roles = [`${ROLE}${role}`, 'cluster-admin']
  const bindings = view.list<ClusterRoleBinding>(BINDINGS).filter(({ roleRef }) => roles.includes(roleRef.name))
  return bindings.some(({ subjects = [] }) => subjects.some(({ name }) => identities.includes(name)))
}

/** Returns the approved request, or undefined if it needs manual approval. `commonName` is the requested subject. */
export function autoApprove(
  view: View,
  request: CertificateSigningRequest,
  commonName: string | undefined,
): CertificateSigningRequest | undefined {
  const isSelfRenewal = request.spec.username === commonName
  const isAuthorized =
    (isSelfRenewal && isGranted(view, request, 'selfnodeclient')) || isGranted(view, request, 'nodeclient')
  if (!isAuthorized) return undefined
  const kind = isSelfRenewal ? 'self kubelet' : 'kubelet'
  const message = `Auto approving ${kind} client certificate after SubjectAccessReview.`
  const now = timestamp(view.now)
  const times = { lastUpdateTime: now, lastTransitionTime: now }
  const condition = { type: 'Approved', status: 'True', reason: 'AutoApproved', message, ...times }
  return { ...request, status: { ...request.status, conditions: [condition] } } as CertificateSigningRequest
}
