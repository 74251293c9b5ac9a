/** The administrator's identity and static token, which stand in for kubeadm's admin.conf. */
import type { Tokens } from '../apiserver/http/serve-http.ts'
import type { User } from '../apiserver/request.ts'

export const ADMINISTRATOR: User = {
  name: 'kubernetes-admin',
  groups: ['kubeadm:cluster-admins', 'system:masters', 'system:authenticated'],
}

export const TOKENS: Tokens = (text) => (text === ADMINISTRATOR.name ? ADMINISTRATOR : undefined)
