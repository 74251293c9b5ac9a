/** What the editor asks the cluster's worker. */

import type { Language } from '../../platform/language.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { type EditedFile, type FileProblem, problemsOf } from './problems.ts'

export const problems = ({ viewedWorld }: Cluster, file: EditedFile, language: Language): readonly FileProblem[] =>
  problemsOf(viewedWorld, file, language)
