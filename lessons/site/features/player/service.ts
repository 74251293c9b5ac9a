/** The worker of a player. Each request names its run, and the last few runs are kept. */
import { isMissingPart } from '#engine/std/part.ts'
import { fetchDescriptions } from '../../platform/late-texts.ts'
import { hostFor } from '../../session/worker/check-host.ts'
import { ANSWERS, type Answers, openRun, type Played, type Subject, validSubject } from './answers.ts'
import '#engine/parts/index.ts'

/** The original and an edited plan, each with and without the fix. */
const KEPT_RUNS = 4

const kept = new Map<string, Promise<Played>>()

async function open(subject: Subject): Promise<Played> {
  const valid = validSubject(subject)
  return openRun(valid, await hostFor(valid.source))
}

function playedOf(subject: Subject): Promise<Played> {
  const key = JSON.stringify([subject.source, subject.plan])
  const played = kept.get(key) ?? open(subject)
  kept.delete(key)
  kept.set(key, played)
  if (kept.size > KEPT_RUNS) kept.delete(kept.keys().next().value!)
  played.catch(() => kept.delete(key))
  return played
}

export async function answerAbout(subject: Subject, name: keyof Answers, rest: readonly unknown[]): Promise<unknown> {
  const played = await playedOf(subject)
  const answer = ANSWERS[name] as (played: Played, ...rest: readonly unknown[]) => unknown
  try {
    return answer(played, ...rest)
  } catch (error) {
    // All code is loaded, so only the texts of `kubectl explain` can be missing.
    if (!isMissingPart(error)) throw error
    await fetchDescriptions()
    return answer(played, ...rest)
  }
}
