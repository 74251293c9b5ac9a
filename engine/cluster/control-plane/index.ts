/** The interface of the control plane that runs on machines. */

export { interceptHttpRequest, interceptUserRequest, unavailableResponse } from './apiserver-availability.ts'
export { onConfiguredScheduler, onSchedulerStarted } from './configured-scheduler.ts'
export { healthFor, healthOf } from './connectivity.ts'
export { onControlPlaneEvent, syncControlPlane } from './control-plane.ts'
export { etcdMetrics } from './etcd-metrics.ts'
export { handleEtcdRequest } from './etcd-server.ts'
export { mayRun, withRenewTime } from './leader-election.ts'
