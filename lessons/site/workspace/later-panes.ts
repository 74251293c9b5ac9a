/**
 * The panes of the cluster panel that a lesson does not show at first. Their code is loaded as one bundle, on first
 * use.
 */

export { DropHint as dropHint } from '../features/files/DropHint.tsx'
export { FileOfferNotice as fileOffer } from '../features/files/FileOfferNotice.tsx'
export { FilesPane as files, StrictFilesPane as strictFiles } from '../features/files/FilesPane.tsx'
export { ImportNotice as importNotice } from '../features/files/ImportNotice.tsx'
export { Inspector as inspector } from '../features/inspector/Inspector.tsx'
export { LogPane as log } from '../features/log/LogPane.tsx'
export { EtcdPane as members } from '../features/members/EtcdPane.tsx'
export { ClusterTables as table } from '../features/table/ClusterTables.tsx'
