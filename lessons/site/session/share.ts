/** Copies the link that replays a session, and tells the user which files it contains. */

import type { ReplayRecording } from '#engine/cluster/history.ts'
import { linkFor } from '#shared/share-link.ts'
import type { Strings } from '../ui/strings.ts'

const embeddedFiles = ({ actions }: ReplayRecording): readonly string[] => [
  ...new Set(
    actions.flatMap(({ fact }) => {
      if (fact.type === 'file/saved') return fact.path.replace('/home/learner/', '')
      if (fact.type === 'files/imported') return fact.files.map(({ path }) => path)
      return fact.type === 'url/fetched' && 'body' in fact.response ? fact.url : []
    }),
  ),
]

/** Firefox opens no address over 1 MiB, and Chromium none over 2 MiB. */
export const MAX_LINK_LENGTH = 1_000_000
/** Chat and mail programs cut longer ones. */
export const LONG_LINK_LENGTH = 30_000
const MAX_NAMES = 6

/** Files that often hold passwords come first, because the user may not know that they are there. */
export function fileList(files: readonly string[]): string {
  const isSensitive = (name: string): number => Number(/\.(env|key|pem)\b|secret/i.test(name))
  const shown = files.toSorted((a, b) => isSensitive(b) - isSensitive(a)).slice(0, MAX_NAMES)
  return shown.join(', ') + (files.length > MAX_NAMES ? `, … (+${files.length - MAX_NAMES})` : '')
}

/** Also puts the link in the address bar. Returns the message for the user. */
export async function copyLink(shared: ReplayRecording, strings: Strings): Promise<string> {
  const link = await linkFor(shared, location.href)
  const withSize = (text: string): string => text.replace('{size}', String(Math.ceil(link.length / 1000)))
  if (link.length > MAX_LINK_LENGTH) return withSize(strings.linkTooLarge)
  history.replaceState(undefined, '', link)
  const isCopied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  )
  const files = embeddedFiles(shared)
  const contents =
    files.length === 0 ? strings.linkCommands : strings.linkFiles.replace('{files}', () => fileList(files))
  const warning = link.length > LONG_LINK_LENGTH ? ` ${withSize(strings.linkLong)}` : ''
  return `${isCopied ? strings.copied : strings.linkHere} ${contents}${warning}`
}
