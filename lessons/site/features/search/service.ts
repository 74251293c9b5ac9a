/** A worker of a search. */

import { readCheckFile } from '#engine/check/checks/file/read-check.ts'
import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import { isCheck } from '#engine/check/model/objects/kinds.ts'
import type { Language } from '../../platform/language.ts'
import { pageEvents } from '../../platform/worker-server.ts'
import { hostFor } from '../../session/worker/check-host.ts'
import { type FileProblem, problemsWithoutCluster } from '../editor/problems.ts'
import type { SearchEvents } from './protocol.ts'
import { searchServer } from './worker/serve.ts'

export const handle = searchServer(pageEvents<SearchEvents>().respond, hostFor)

/** The mistakes in the text of an editor. */
export function problemsIn(text: string, language: Language): readonly FileProblem[] {
  const { manifests, findings } = readManifests(text, 'check.yaml')
  const checkProblems = manifests
    .filter(({ object }) => isCheck(object))
    .flatMap(({ object, placeOf }) => {
      const { errors, warnings } = readCheckFile(object)
      return [...errors, ...warnings].map(({ path, message, fix = '' }) => ({
        line: placeOf(path).line,
        message: `${message}. ${fix}`.trim(),
      }))
    })
  const explained = problemsWithoutCluster({ path: 'check.yaml', text }, language)
  const unreadable = findings.map(({ place, message }) => ({ line: place.line, message }))
  return [...(explained.length > 0 ? explained : unreadable), ...checkProblems]
}
