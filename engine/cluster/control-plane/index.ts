/**
 * What the rest of the cluster asks of a control plane that runs on machines. Nothing here sends a request or starts a
 * component; that is left to control-plane.ts and configured-scheduler.ts, which the same lazy part provides.
 */

export {
  interceptExpired,
  interceptHttpRequest,
  interceptUserRequest,
  unavailableResponse,
} from './apiserver-availability.ts'
export { etcdMetrics } from './etcd-metrics.ts'
export { handleEtcdRequest } from './etcd-server.ts'
export { mayRun, withRenewTime } from './leaders.ts'
