import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { checkWith } from '../../fixtures.ts'
import { propertyTitle } from './title.ts'

test.each([
  [
    `always: "pods.labelled('app=web').ready().size() >= 2"`,
    'Always: at least 2 ready Pods with `app=web`',
    '始终：至少有 2 个就绪的 Pod（`app=web`）',
  ],
  [
    `always: "!reaches('app=ad', 'db:5432')"`,
    'Always: `app=ad` cannot reach `db:5432`',
    '始终：`app=ad` 不能访问 `db:5432`',
  ],
  [
    'eventually: rolledOut(), within: 30s',
    'Within 30s: every workload is rolled out',
    '30 秒内：所有工作负载已完成上线',
  ],
  ['never: "pods.size() != 1"', 'Never: `pods.size() != 1`', '绝不允许：`pods.size() != 1`'],
  ['name: web is up, always: ready', 'web is up', 'web is up'],
])('the title of %s', (fields, en, chinese) => {
  expect(propertyTitle(checkWith(`expect: [{${fields}}]`).expect[0])).toEqual({ en, 'zh-cn': chinese })
})
