/**
 * Copies the link that replays a session, and tells the user which files it contains. A `ReplayRecording` is a
 * replayable recording: a preset, a seed and the user's actions.
 */

import { linkFor } from '../../../cli/ui/share-link.ts'
import type { ReplayRecording } from '../../../engine/cluster/history.ts'
import type { Strings } from './strings.ts'

const embeddedFiles = ({ actions }: ReplayRecording): readonly string[] => [
  ...new Set(
    actions.flatMap(({ fact }) => {
      if (fact.type === 'file/saved') return fact.path.replace('/home/learner/', '')
      return fact.type === 'url/fetched' && 'body' in fact.response ? fact.url : []
    }),
  ),
]

/** Also puts the link in the address bar. Returns the message for the user. */
export async function copyLink(shared: ReplayRecording, strings: Strings): Promise<string> {
  const link = await linkFor(shared, location.href)
  history.replaceState(undefined, '', link)
  const isCopied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  )
  const files = embeddedFiles(shared)
  const contents =
    files.length === 0 ? strings.linkCommands : strings.linkFiles.replace('{files}', () => files.join(', '))
  return `${isCopied ? strings.copied : strings.linkHere} ${contents}`
}
