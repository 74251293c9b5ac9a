/** Replays recordings of the real kube-scheduler, comparing the decision, scores and messages for each Pod. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Controller } from '../../engine/client/controller.ts'
import { nodeLifecycleController } from '../../engine/controllers/nodelifecycle/controller.ts'
import type { Configuration } from '../../engine/scheduler/configuration.ts'
import type { Replay, ReplayedItem } from './replay.ts'
import { type RecordedCase, replayCase } from './scheduler/cases.ts'
import { type RecordedScenario, replayScenario } from './scheduler/queue.ts'

const linesOf = (path: string): readonly unknown[] =>
  readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line))

const BUNDLED_CONFIGS = new URL('./scheduler/testdata/configs.json', import.meta.url)

/** Loads a named scheduler configuration from the recordings directory, falling back to the bundled ones. */
function configurationOf(directory: string, name: string): Configuration {
  const path = join(directory, 'configs', `${name}.json`)
  const bundled = existsSync(path) ? undefined : JSON.parse(readFileSync(BUNDLED_CONFIGS, 'utf8'))
  if (bundled && !(name in bundled)) throw new Error(`no configuration ${name}`)
  return bundled ? bundled[name] : JSON.parse(readFileSync(path, 'utf8'))
}

function catchAsFailure(id: string, area: string, replay: () => ReplayedItem): ReplayedItem {
  try {
    return replay()
  } catch (error) {
    return {
      id,
      area,
      agrees: false,
      difference: `threw: ${(error as Error).stack?.split('\n').slice(0, 3).join(' ')}`,
    }
  }
}

/** The timed scenario families, with the additional controllers that ran in each. */
const SCENARIOS: Readonly<Record<string, readonly Controller[]>> = {
  queue: [],
  'queue-slow': [],
  lifecycle: [nodeLifecycleController],
}

export const replayScheduler: Replay = function* (directory) {
  for (const file of readdirSync(directory).sort()) {
    if (!file.startsWith('cases-')) continue
    for (const recorded of linesOf(join(directory, file)) as readonly RecordedCase[])
      yield catchAsFailure(recorded.id, recorded.family, () =>
        replayCase(recorded, configurationOf(directory, recorded.config)),
      )
  }
  for (const [area, controllers] of Object.entries(SCENARIOS)) {
    if (!existsSync(join(directory, `${area}.jsonl`))) continue
    for (const recorded of linesOf(join(directory, `${area}.jsonl`)) as readonly RecordedScenario[])
      yield catchAsFailure(recorded.id, area, () =>
        replayScenario(recorded, configurationOf(directory, recorded.config), area, controllers),
      )
  }
}
