import { globSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { importedPath } from '../../../../scripts/build/imported-path.js'

test("the course's cluster does not import the table", () => {
  const seen = new Set(
    globSync([
      'engine/parts/*.ts',
      'lessons/site/session/worker/**/*.ts',
      'lessons/site/features/*/*queries.ts',
    ]).filter((one) => !one.includes('.test.')),
  )
  for (const file of seen)
    for (const [, path] of readFileSync(file, 'utf8').matchAll(
      /^(?:import|export) (?!type )[^'=]*'([.#][^']*\.(?:ts|json))'/gm,
    ))
      seen.add(relative('.', importedPath(path, file)))
  expect(seen).toContain(join('engine/check/load/charts/helm-environment.ts'))
  expect(seen).not.toContain(join('engine/check/knowledge/kubernetes-versions.generated.json'))
})
