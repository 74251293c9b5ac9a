/** The parts of the stage that a lesson does not open with. They are loaded together, on first use. */
export { ClusterTables as table } from './ClusterTables.tsx'
export { EtcdPane as members } from './EtcdPane.tsx'
export { FilesPane as files } from './FilesPane.tsx'
export { Inspector as inspector } from './Inspector.tsx'
export { InvariantsPane as invariants } from './InvariantsPane.tsx'
export { LogPane as log } from './LogPane.tsx'
