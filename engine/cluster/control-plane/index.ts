/** The interface of the control plane that runs on machines. */

export { bareMachines } from '../presets/bare-machines.ts'
export { stackedCluster } from '../presets/kubeadm.ts'
export { onConfiguredScheduler, onSchedulerStarted } from './configured-scheduler.ts'
export { onControlPlaneEvent, syncControlPlane } from './control-plane.ts'
export { etcdMetrics } from './etcd-metrics.ts'
export { handleEtcdRequest } from './etcd-server.ts'
export { interceptHttpRequest, interceptUserRequest, unavailableResponse } from './gate.ts'
export { mayRun, withRenewTime } from './leases.ts'
export { healthFor, healthOf } from './reach.ts'
