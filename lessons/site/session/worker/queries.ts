/** What any part of the page may ask about the session and the home directory. */
import { hashWorld } from '#engine/cluster/hash.ts'
import { type ReplayRecording, sharedFrom } from '#engine/cluster/history.ts'
import { withoutInternet } from '#engine/cluster/internet.ts'
import type { Files } from '#engine/images/file-tree.ts'
import { defaultFilesIn, fileIn, filesIn } from './home.ts'
import { type Cluster, TERMINAL, terminalIn } from './session.ts'

/** The worker answers in order, so by then the page has the frames of all earlier commands. */
export const commandsApplied = (_cluster: Cluster): undefined => undefined

export const link = ({ history }: Cluster): ReplayRecording => sharedFrom(history)

export const hash = ({ history }: Cluster): string => hashWorld(withoutInternet(history.world))

export const files = ({ viewedWorld }: Cluster): readonly string[] => filesIn(viewedWorld)

export const defaultFiles = ({ viewedWorld }: Cluster): readonly string[] => defaultFilesIn(viewedWorld)

export const file = ({ viewedWorld }: Cluster, path: string): string | undefined => fileIn(viewedWorld, path)

/** All files of the workstation at present, even while the past is being viewed. */
export const fileSystem = ({ history }: Cluster): Files => terminalIn(history.world, TERMINAL).files
