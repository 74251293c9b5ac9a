import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readSources } from './disk.ts'
import { sourcesFrom } from './sources.ts'

const FILES = {
  'exercises/1-a/b/exercise.yaml': 'id: a/b\nscene: { apply: [scene/web.yaml] }\n',
  'exercises/1-a/b/scene/web.yaml': 'apiVersion: v1\nkind: Pod\n',
  'exercises/1-a/b/solution.sh': 'kubectl get pods\n',
  'lessons/1-a/2-c/en.mdx': '---\nstage: { exercise: a/b, shop: true }\n---\n',
  'lessons/shop/web.yaml': 'kind: Service\n',
}

test('files with CRLF give the same scenes', () => {
  const root = mkdtempSync(join(tmpdir(), 'kubefold 课程-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text.replaceAll('\n', '\r\n'))
  }
  const sources = readSources(root)
  expect([...sources.keys()]).toEqual(['exercise:a/b', 'lesson:a/c'])
  expect(sources).toEqual(sourcesFrom(FILES))
})
