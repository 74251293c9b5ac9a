/** The benchmark goals of `kubefold check --watch`: the CPU time from a save to its report, on the generated GitOps repository. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { IMAGE_EDIT } from '../../tests/bench/gitops-repository.ts'
import { cpuSeconds, installedCommand } from './check.ts'
import type { Goal, Measured, OnProgress, Settings } from './goal.ts'
import { writeGenerated } from './repository-runs.ts'

const APPLICATION = dirname(IMAGE_EDIT.file)

const ANSWER_USAGE = 'data:text/javascript,process.on("message",()=>process.send(process.resourceUsage()))'

/** Each save has a new image, so no cache has seen it. */
async function measureSaves(root: string, path: string, rounds: number, onProgress: OnProgress) {
  const args = ['check', path, '--watch', '--cache', join(dirname(root), 'cache')]
  const child = spawn(process.execPath, ['--import', ANSWER_USAGE, installedCommand(), ...args], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
  })
  const lines = createInterface(child.stdout!)[Symbol.asyncIterator]()
  const usageAfterReport = async (): Promise<NodeJS.ResourceUsage> => {
    let hasPassed = false
    for (let line = await lines.next(); !line.done && !line.value.startsWith('Watching'); line = await lines.next())
      hasPassed ||= line.value.includes('Passed')
    if (!hasPassed) throw new Error(`${args.join(' ')} did not pass`)
    child.send('usage')
    return (await once(child, 'message'))[0]
  }
  const file = join(root, IMAGE_EDIT.file)
  const original = readFileSync(file, 'utf8')
  try {
    onProgress('the first run')
    const usages = [await usageAfterReport()]
    for (let round = 1; round <= rounds; round++) {
      onProgress(`save ${round} of ${rounds}`)
      writeFileSync(file, original.replace(IMAGE_EDIT.from, IMAGE_EDIT.to.replace('{n}', String(round))))
      usages.push(await usageAfterReport())
    }
    const totals = usages.map(({ userCPUTime, systemCPUTime }) => (userCPUTime + systemCPUTime) / 1e6)
    const save = Math.min(...totals.slice(1).map((total, index) => total - totals[index]!))
    return { first: totals[0]!, save, megabytes: Math.round(usages.at(-1)!.maxRSS / 1024) }
  } finally {
    child.kill()
  }
}

async function againstPlainCheck(path: string, settings: Settings, onProgress: OnProgress): Promise<Measured> {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
  const root = join(folder, 'repository')
  try {
    execFileSync('git', ['init', '--quiet', root])
    writeGenerated(root, settings.applications)
    const argv = [process.execPath, installedCommand(), 'check', join(root, APPLICATION), '--no-cache']
    const command = { name: 'a plain check', argv, mustPass: true }
    // The additional run fills the code cache.
    const plain = Math.min(...Array.from({ length: settings.rounds + 1 }, () => cpuSeconds(command)))
    const { first, save, megabytes } = await measureSaves(root, path, settings.rounds, onProgress)
    const details = `a save ${save.toFixed(2)} s, a plain check ${plain.toFixed(2)} s; first run ${first.toFixed(2)} s, peak ${megabytes} MB`
    return { value: save / plain, details }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const watchGoal = (name: string, watched: string, path: string): Goal => ({
  name,
  title: `a save under --watch of ${watched} against a check of that application`,
  unit: 'x',
  better: 'lower',
  must: 1,
  stretch: 0.5,
  measure: (settings, onProgress) => againstPlainCheck(path, settings, onProgress),
})

export const WATCH_GOALS: readonly Goal[] = [
  watchGoal('watch', 'the repository', '.'),
  watchGoal('watch-one', 'one application', APPLICATION),
]
