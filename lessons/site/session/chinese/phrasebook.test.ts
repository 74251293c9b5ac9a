import { expect, test } from 'vitest'
import { phrasebook } from './phrasebook.ts'

const translate = phrasebook(
  {
    '{n} Pod(s) on {}': '{2}上有{1}个 Pod',
    'state: {*}': '状态：{}',
    'states: {,}': '状态：{}',
    'notes: {.}': '说明：{}',
    'name: {}': '名称：{}',
    'name: {} (old)': '旧名称：{}',
    '{} is what the user has called it': '用户称之为{}',
  },
  { ready: '就绪', gone: '已删除', 'It runs.': '正在运行。' },
)

test.each([
  ['values can change places, and get a space beside Chinese', '1,000 Pods on node-1', 'node-1 上有 1,000 个 Pod'],
  ['a plural ending is optional', '1 Pod on 甲', '甲上有 1 个 Pod'],
  ['a phrase is translated', 'state: ready', '状态：就绪'],
  ['any other value is kept', 'name: ready', '名称：ready'],
  ['a phrase alone is no sentence', 'ready', 'ready'],
  ['a list gets Chinese commas', 'states: ready, other and gone', '状态：就绪、other、已删除'],
  [
    'only an English sentence is followed by a space',
    'notes: Other. It runs. It runs.',
    '说明：Other. 正在运行。正在运行。',
  ],
  ['the pattern with more fixed text wins', 'name: a (old)', '旧名称：a'],
  ['a fixed beginning wins', 'name: a is what the user has called it', '名称：a is what the user has called it'],
])('%s', (_, english, chinese) => expect(translate(english)).toBe(chinese))

test('a line of more than 1,000 characters is not translated', () =>
  expect([1000, 1001].map((length) => translate('name: '.padEnd(length, 'x'))[0])).toEqual(['名', 'n']))
