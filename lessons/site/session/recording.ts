/** Reads the user's actions from the running session. */
import type { ReplayRecording } from '#engine/cluster/history.ts'
import { getState } from './state.ts'

export const lastSession = (): ReplayRecording | undefined => getState().session

/** The command history, oldest first. */
export const commandHistory = (): readonly string[] =>
  (lastSession()?.actions ?? []).flatMap(({ fact }) =>
    fact.type === 'line/entered' && fact.line.trim() !== '' ? [fact.line] : [],
  )

const nameInHome = (path: string): string => path.replace(/^\/home\/[^/]+\//, '')

/** The names of the files that were saved, oldest first. */
export const savedNames = (): readonly string[] =>
  (lastSession()?.actions ?? []).flatMap(({ fact }) => (fact.type === 'file/saved' ? [nameInHome(fact.path)] : []))

/** The texts that were saved under a name in the home directory, oldest first. */
export const savedVersions = (name: string): readonly string[] =>
  (lastSession()?.actions ?? []).flatMap(({ fact }) => {
    const files = fact.type === 'file/saved' ? [fact] : fact.type === 'files/imported' ? fact.files : []
    return files.flatMap(({ path, text = '' }) => (nameInHome(path) === name ? [text] : []))
  })
