/**
 * Exports the builders of predefined clusters (presets) that use kubeadm, for the `control-plane` bundle that is loaded
 * on demand. They run the simulation, which itself uses control-plane/index.ts, so they cannot be exported from there.
 */

export { bareMachines } from './bare-machines.ts'
export { stackedCluster } from './kubeadm.ts'
