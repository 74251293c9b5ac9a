/** Gives a recorded run the changes with which its plan has passed, or else those with which it has still failed. */
import { diffOf, renderedChanges } from '../../fixes/patch/diff.ts'
import { secretsOf } from '../../load/secrets/secrets.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { RecordedRun } from '../../model/runs/recorded-run.ts'
import { paragraph } from '../causes/words/sentences.ts'
import type { Advised } from './advise.ts'
import { changesCaveat, changesSentence } from './change-text.ts'

/** The diff is of the objects, so it is the same for a file, a kustomization and a chart. */
export function withTriedCure(
  run: RecordedRun,
  advised: Advised | undefined,
  manifests: readonly Manifest[],
): RecordedRun {
  const tried = advised?.advice.passed ? advised.remedies : advised?.failedRemedies
  if (!tried?.length) return run
  const changes = tried.flatMap((remedy) => remedy.changes)
  const secrets = secretsOf({ manifests })
  const sentence = changesSentence(changes, secrets)
  if (!advised?.advice.passed) return run.cure ? { ...run, cure: { ...run.cure, failed: sentence } } : run
  const diff = renderedChanges(changes, secrets).flatMap((change) => diffOf(change, secrets).trimEnd().split('\n'))
  return { ...run, cure: { sentence: paragraph(sentence, changesCaveat(changes)), diff, isTried: true } }
}
