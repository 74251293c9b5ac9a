import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { expect, test } from 'vitest'

const FOLDER = join(import.meta.dirname, 'manifests')

test('the JSON copy of the manifests is current (update it with `vitest run add-ons --update`)', async () => {
  const files = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.yaml'))
  const texts = files.sort().map((name) => [name.split(sep).join('/'), readFileSync(join(FOLDER, name), 'utf8')])
  await expect(`${JSON.stringify(Object.fromEntries(texts), null, 2)}\n`).toMatchFileSnapshot(
    'manifests.generated.json',
  )
})
