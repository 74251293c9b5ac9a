/** The interface of the control plane that runs on machines. */

export { bareMachines } from '../presets/bare-machines.ts'
export { stackedCluster } from '../presets/kubeadm.ts'
export { onConfiguredScheduler, schedulerBegan } from './configured-scheduler.ts'
export { follow, onControlPlaneEvent } from './control-plane.ts'
export { etcdMetrics } from './etcd-metrics.ts'
export { answerEtcd } from './etcd-server.ts'
export { instead, insteadOfAnswer, problemFor } from './gate.ts'
export { mayRun, renewed } from './leases.ts'
export { healthFor, healthOf } from './reach.ts'
