/**
 * Builds the link that replays a failed test run in the browser. The playground opens a recording itself, and passes a `RunLink` on to
 * the player. Either is stored in the URL fragment, which is never sent to a server.
 *
 * If files cannot repeat the run, as when it depends on `--fetch-images` or on a Config that was passed to the library,
 * the link opens the cluster in the playground instead of the player. So does the link of a failed step.
 */
import { deflateSync, strToU8 } from 'fflate'
import type { ReplayRecording } from '../../cluster/history.ts'
import { encodeBase64 } from '../../std/base64.ts'
import type { RunLink } from '../model/runs/run-link.ts'

/** Where `kubefold course` and `npm start` serve the site. */
const LOCAL_COURSE = 'http://127.0.0.1:4321/'

export const DEFAULT_PAGE = `${LOCAL_COURSE}playground/`

export const EXPLORER_HINT =
  'Explore it moment by moment, without a server, in the report that --report FILE.html writes.'

/** Whether the playground is the one on this machine, as opposed to a site that the user has named. */
export const needsLocalCourse = (page: string): boolean => page.startsWith(LOCAL_COURSE)

export function replayLink(contents: ReplayRecording | RunLink, page: string): string {
  const encoded = encodeBase64([...deflateSync(strToU8(JSON.stringify(contents)))])
  return `${page.replace(/#.*$/, '')}#s=${encoded.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`
}
