import { globSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { importedPath } from '../../../../scripts/build/imported-path.js'

/** The terminal's `kubefold check` is the real one, so it knows the versions. The other two load every part, in workers of their own. */
const LOADS_CHECKER = [
  'engine/parts/checker.ts',
  'engine/parts/index.ts',
  'lessons/site/session/worker/check-host.ts',
].map((path) => join(path))

test("the course's cluster imports the table only for the terminal's checker", () => {
  const seen = new Set(
    globSync([
      'engine/parts/*.ts',
      'lessons/site/session/worker/**/*.ts',
      'lessons/site/features/*/*queries.ts',
    ]).filter((one) => !one.includes('.test.') && !LOADS_CHECKER.includes(one)),
  )
  for (const file of seen)
    for (const [, path] of readFileSync(file, 'utf8').matchAll(
      /^(?:import|export) (?!type )[^'=]*'([.#][^']*\.(?:ts|json))'/gm,
    ))
      seen.add(relative('.', importedPath(path, file)))
  expect(seen).toContain(join('engine/check/checks/run-check.ts'))
  expect(seen).not.toContain(join('engine/check/knowledge/kubernetes-versions.generated.json'))
})
