import { expect, test } from 'vitest'
import { installTools } from '../../../../scripts/tools/install.ts'
import { renderPreview } from './image.ts'

const drawing = { shapes: '', labels: [] }

test('a character that the font lacks is an error, not an empty box', async () => {
  await installTools('previews')
  await expect(renderPreview({ title: '网络 ก', chapter: '', drawing })).rejects.toThrow('Noto Sans SC has no "ก"')
})
