/** Recognises the roles that Kubernetes itself creates. */
import type { ObjectReference } from './edge.ts'

/** Every cluster has these, whether or not the simulated one does. */
export const isDefaultRole = ({ kind, name }: ObjectReference): boolean =>
  (kind === 'ClusterRole' && /^(?:system:.*|cluster-admin|admin|edit|view)$/.test(name)) ||
  (kind === 'Role' && /^(?:system:.*|extension-apiserver-authentication-reader)$/.test(name))
