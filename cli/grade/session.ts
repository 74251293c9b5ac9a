/**
 * Validates a session from a submission, and keeps only what a learner can do on the page. A share link may hold any
 * fact, such as an API request under any identity or new behaviour for an image. A graded session may not.
 */
import type { Fact, FetchedResponse } from '../../engine/cluster/fact.ts'
import { type ReplayRecording, readShared, type Unreadable } from '../../engine/cluster/history.ts'
import type { HelpSettings } from '../../engine/cluster/terminal/help-state.ts'
import { isImportedFile } from '../../engine/cluster/terminal/imported-file-type.ts'
import { SECOND_TERMINAL } from '../../engine/cluster/terminal/second-terminal.ts'
import { limitMessage } from '../../engine/std/budget.ts'
import { isRecord } from '../../engine/std/json-value.ts'
import { ACTIONS, PRESET_LENGTH } from './limits.ts'

type Fields = Readonly<Record<string, unknown>>

/** Other terminals run the exercise's traffic and incidents. */
const isLearnerTerminal = (name: unknown): name is string => name === 'main' || name === SECOND_TERMINAL

/** The page records only a status and a body, or a failure. The learner could have pasted the same text. */
function responseOf(response: unknown): FetchedResponse {
  const { code, body, why } = isRecord(response) ? response : ({} as Fields)
  if (typeof code === 'number' && typeof body === 'string') return { code, body }
  return { error: 'no-such-host', why: typeof why === 'string' ? why : 'the request failed' }
}

const helpSettingsOf = ({ language, help, width, hostsSearches, showsShop }: Fields): HelpSettings => ({
  ...(hostsSearches === true && { hostsSearches }),
  ...(showsShop === true && { showsShop }),
  ...(language === 'zh-cn' && { language }),
  ...((help === 'hints' || help === 'withheld') && { help }),
  ...(typeof width === 'number' && Number.isSafeInteger(width) && width > 0 && { width }),
})

/** The learner could have printed the same text. A grader that needs a verdict runs the Check itself. */
function searchEndOf(terminal: string, { task, out, err, code }: Fields): Fact | undefined {
  const isValid =
    typeof task === 'number' && typeof code === 'number' && typeof out === 'string' && typeof err === 'string'
  return isValid ? { type: 'search/ended', terminal, task, out, err, code } : undefined
}

/** A copy with the known fields. Undefined if the page cannot have recorded the fact. */
function learnerFact(fields: Fields): Fact | undefined {
  const { type, terminal, line, inPause, press, path, text, files, url, response } = fields
  if (type === 'url/fetched') return typeof url === 'string' ? { type, url, response: responseOf(response) } : undefined
  if (!isLearnerTerminal(terminal)) return undefined
  if (type === 'line/entered' && typeof line === 'string')
    return { type, terminal, line, ...(inPause === true && { inPause }), ...helpSettingsOf(fields) }
  if (type === 'key/pressed' && (press === 'interrupt' || press === 'endOfInput')) return { type, terminal, press }
  if (type === 'file/saved' && typeof path === 'string' && path.startsWith('/') && typeof text === 'string')
    return { type, terminal, path, text }
  if (type === 'files/imported' && Array.isArray(files) && files.every(isImportedFile)) return { type, terminal, files }
  return type === 'search/ended' ? searchEndOf(terminal, fields) : undefined
}

const UNREADABLE: Readonly<Record<Unreadable, string>> = {
  cut: 'the session is damaged',
  edited: 'the session is damaged: a field is missing or invalid, or its actions are out of order',
  'other-version': 'the session has an unknown version. If it comes from a newer course, upgrade kubefold',
}

function migrated(session: unknown): ReplayRecording | Unreadable {
  try {
    return isRecord(session) ? readShared(JSON.stringify(session)) : 'cut'
  } catch {
    // It is nested too deeply to be written as JSON.
    return 'cut'
  }
}

/** Returns the reason if the session cannot be graded. */
export function readSession(session: unknown): ReplayRecording | string {
  const recording = migrated(session)
  if (typeof recording === 'string') return UNREADABLE[recording]
  if (recording.controllers) return 'the session starts controllers, which no exercise does'
  if (recording.preset.length > PRESET_LENGTH.max) return limitMessage(PRESET_LENGTH)
  if (recording.actions.length > ACTIONS.max) return limitMessage(ACTIONS)
  const facts = recording.actions.map(({ fact }) => learnerFact({ ...fact }))
  const forged = facts.indexOf(undefined)
  if (forged >= 0)
    return `action ${forged + 1} ("${recording.actions[forged]!.fact.type.slice(0, 40)}") is not one that a learner can take on the page`
  return {
    ...recording,
    actions: recording.actions.map(({ at, factCount }, index) => ({ at, factCount, fact: facts[index]! })),
  }
}
