/**
 * Exports the queries and request handlers of a control plane that runs as static Pods on the simulated machines. Code
 * that sends requests or starts components is in control-plane.ts and configured-scheduler.ts. All three modules are in
 * one bundle that is loaded on demand.
 */

export {
  interceptExpired,
  interceptHttpRequest,
  interceptUserRequest,
  serverStateFor,
  unavailableResponse,
} from './apiserver-availability.ts'
export { canAuthenticate, componentExpiry, flagExpiry, servingCertificateError } from './certificates.ts'
export { kubeconfigFault, kubeconfigOfComponent } from './component-kubeconfig.ts'
export { hasQuorumAt, healthFor, healthOf, instanceIdOf } from './connectivity.ts'
export { etcdRefusal } from './etcd-bootstrap.ts'
export { etcdDataOn } from './etcd-data-files.ts'
export { etcdMetrics } from './etcd-metrics.ts'
export { handleEtcdRequest } from './etcd-server.ts'
export { mayRun, withRenewTime } from './leaders.ts'
