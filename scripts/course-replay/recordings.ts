/** Keeps the full outputs of each procedure in a file of its own, and condenses them into the results that are committed. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commandKeys, digestOf, type Procedure, startOf } from '../../lessons/site/build/real-cluster/procedures.ts'
import type { Outcome, Result } from '../../lessons/site/build/real-cluster/results.ts'
import { compare } from './compare.ts'
import { equalNodesOf } from './plan.ts'
import type { RecordedCommand, Recording } from './replay.ts'

export const versionOf = (procedure: Procedure): string => digestOf([...startOf(procedure), procedure.steps])

const fileOf = (folder: string, procedure: Procedure): string =>
  join(folder, `${procedure.name.replace(/[:/]/g, '.')}.${versionOf(procedure)}.json`)

/** The replays of several clusters may read the file meanwhile. */
export function writeAtOnce(path: string, text: string): void {
  writeFileSync(`${path}.${process.pid}`, text)
  renameSync(`${path}.${process.pid}`, path)
}

export function saveRecording(folder: string, procedure: Procedure, recording: Recording): void {
  mkdirSync(folder, { recursive: true })
  writeAtOnce(fileOf(folder, procedure), JSON.stringify(recording, null, 2))
}

/** Undefined unless the procedure was recorded as it is now. */
export function readRecording(folder: string, procedure: Procedure): Recording | undefined {
  const file = fileOf(folder, procedure)
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined
}

export const outcomeOf = (procedure: Procedure, recorded: RecordedCommand): Outcome =>
  'reason' in recorded ? `not run: ${recorded.reason}` : compare(recorded.ours, recorded.real, equalNodesOf(procedure))

export function resultOf(procedure: Procedure, { commands, finalPods }: Recording): Result {
  const groups: Partial<Record<Outcome, string>> = {}
  for (const [at, key] of commandKeys(procedure).entries()) {
    const outcome = outcomeOf(procedure, commands[at]!)
    groups[outcome] = `${groups[outcome] ?? ''} ${key}`.trim()
  }
  return {
    version: versionOf(procedure),
    commands: groups,
    ...(finalPods && { samePods: finalPods.ours === finalPods.real }),
  }
}
