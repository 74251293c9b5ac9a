export { workloadOf } from '../../kinds/core/pod/workload-title.ts'
