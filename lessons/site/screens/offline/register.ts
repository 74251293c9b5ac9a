/** Starts the download of the course for offline use, once that cannot delay the learner's first command. */

import { savesData } from '../../platform/preferences.ts'
import { commandHistory } from '../../session/recording.ts'
import { getState, subscribe } from '../../session/state.ts'

/** How long a page waits for a first command after it has loaded. */
const IDLE_MILLIS = 20_000
const AFTER_COMMAND_MILLIS = 2000

const BASE = import.meta.env.BASE_URL.replace(/\/?$/, '/')

/** Resolves once the first command has finished, or the page has been open for a while without one. */
const whenIdle = (): Promise<void> =>
  new Promise((resolve) => {
    let isOpen = false
    const check = (): void => {
      const { frame } = getState()
      const wasOpen = isOpen
      isOpen ||= frame !== undefined || !document.querySelector('.stage:not([data-workspace] *)')
      if (isOpen && !wasOpen) setTimeout(resolve, IDLE_MILLIS)
      if (!frame || frame.busy || commandHistory().length === 0) return
      stop()
      setTimeout(resolve, AFTER_COMMAND_MILLIS)
    }
    const stop = subscribe(check)
    check()
  })

/** An embedded cluster does not download the course, and neither does a browser that saves data. */
export async function enableOfflineUse(): Promise<void> {
  if (!import.meta.env.PROD || parent !== window || savesData()) return
  await whenIdle()
  try {
    await navigator.serviceWorker.register(`${BASE}service-worker.js`)
  } catch {
    // Service workers need HTTPS or localhost, and storage. Without one, the course works online only.
  }
}
