/** `node scripts/fuzz.ts`: runs the property tests of tests/fuzz with many more inputs than CI does. */
import { spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'

const HELP = `usage: node scripts/fuzz.ts [NAME...] [--runs N] [--seed N]

Runs the fuzz tests whose file names start with a NAME; all of them by default.
  --runs N   inputs per test (default 50000; slow tests take a share of them)
  --seed N   reproduces an earlier run (default: random)`

const { values, positionals } = parseArgs({
  options: {
    runs: { type: 'string', default: '50000' },
    seed: { type: 'string', default: String(randomInt(2 ** 31)) },
    help: { type: 'boolean' },
  },
  allowPositionals: true,
})

function fuzz(runs: string, seed: string): number {
  console.log(`seed ${seed}`)
  const files = positionals.length > 0 ? positionals.map((name) => `tests/fuzz/${name}`) : ['tests/fuzz']
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=verbose', ...files]
  const env = { ...process.env, FUZZ_RUNS: runs, FUZZ_SEED: seed }
  return spawnSync(process.execPath, vitest, { stdio: 'inherit', env }).status ?? 1
}

if (values.help) console.log(HELP)
else if (/^[1-9]\d*$/.test(values.runs) && /^\d+$/.test(values.seed)) process.exitCode = fuzz(values.runs, values.seed)
else {
  console.error(`--runs must be a positive integer, and --seed an integer.\n\n${HELP}`)
  process.exitCode = 2
}
