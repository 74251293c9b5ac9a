/** The benchmark goals for small inputs that can take long, and for `kubefold render` against Helm. */
import { spawnSync } from 'node:child_process'
import { dirname } from 'node:path'
import {
  type ChartFiles,
  EDITED_MAPS_CHART,
  LARGE_LIBRARY_CHART,
  LASTING_OVERLOAD_CHECK,
  PIPED_TEXT_CHART,
  UNUSED_FILES_CHART,
} from '../../tests/bench/cliffs.ts'
import { compare, inputFile, installedCommand } from './check.ts'
import { goalAgainstBefore } from './command.ts'
import type { Goal } from './goal.ts'

function chartFolder(name: string, files: ChartFiles): string {
  const paths = Object.entries(files).map(([path, text]) => inputFile(`${name}/${path}`, text))
  return dirname(paths.find((path) => path.endsWith('Chart.yaml'))!)
}

function chartGoal(
  name: string,
  files: ChartFiles,
  command: 'render' | 'check',
  must: number,
  setting = 'option1.enabled=true',
): Goal {
  const title = `${command} of a chart with ${name.replace('-', ' ')} against --before`
  const flags = command === 'check' ? ['--no-cache'] : []
  return goalAgainstBefore(
    { name: `cliff-${name}-${command}`, title, better: 'lower', must, stretch: must / 2 },
    () => [command, chartFolder(name, files), `--set=${setting}`, ...flags],
    { mustPass: true },
  )
}

const HELM_GOAL: Goal = {
  name: 'helm',
  title: 'render against helm template',
  unit: 'x',
  better: 'lower',
  must: 10,
  stretch: 5,
  async measure({ charts, rounds }, onProgress) {
    if (spawnSync('helm', ['version']).error) return { value: undefined, details: 'not measured: install helm' }
    const folders = charts.length > 0 ? charts : [chartFolder('piped-text', PIPED_TEXT_CHART)]
    const results = folders.map((chart) => {
      const argv = [process.execPath, installedCommand(), 'render', chart, '--no-ci-values']
      const helm = { name: 'helm', argv: ['helm', 'template', chart, '--include-crds'], mustPass: true }
      return compare({ name: `render ${chart}`, argv, mustPass: true }, helm, rounds, onProgress)
    })
    return results.reduce((worst, result) => (result.value! > worst.value! ? result : worst))
  },
}

export const CLIFF_GOALS: readonly Goal[] = [
  chartGoal('edited-maps', EDITED_MAPS_CHART, 'render', 0.1),
  chartGoal('edited-maps', EDITED_MAPS_CHART, 'check', 0.2),
  chartGoal('piped-text', PIPED_TEXT_CHART, 'render', 0.45),
  chartGoal('piped-text', PIPED_TEXT_CHART, 'check', 0.7),
  chartGoal('unused-files', UNUSED_FILES_CHART, 'render', 0.7),
  // The value is as long as a secret, but too common to be masked, so `render` need not follow it through the templates.
  chartGoal('commonplace-values', PIPED_TEXT_CHART, 'render', 0.45, 'option1.size=ClusterIP'),
  chartGoal('many-templates', LARGE_LIBRARY_CHART, 'render', 0.9),
  goalAgainstBefore(
    {
      name: 'cliff-overload',
      title: 'a Check with a lasting overload against --before',
      better: 'lower',
      must: 0.45,
      stretch: 0.3,
    },
    () => ['check', inputFile('overload.yaml', LASTING_OVERLOAD_CHECK), '--no-cache'],
  ),
  HELM_GOAL,
]
