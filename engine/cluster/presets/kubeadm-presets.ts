/** The presets in the lazy part "control-plane". They run the reducer, so the control plane's own interface must not export them. */

export { bareMachines } from './bare-machines.ts'
export { stackedCluster } from './kubeadm.ts'
