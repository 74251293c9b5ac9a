import { expect, test } from 'vitest'
import { withRunsToldOnce } from '../../../engine/check/report/wording/told-once.ts'

const RUN = [' 1s  step', ' 2s  stop', '10s  violation', 'harm', 'cause']
const STARTS = 'The run starts as for a.yaml:8:3.'

const causeOf = (brief, object = 'Check a', file = 'a.yaml') => ({
  findings: [{ brief, object, place: { file, line: 8, column: 3 } }],
})

test.each([
  ['the same run', causeOf(RUN), ['The run is the same as for a.yaml:8:3.']],
  [
    'another violation',
    causeOf(['1s  step', '2s  stop', '3s  other', 'harm', 'cause']),
    [STARTS, '3s  other', 'The rest is the same too.'],
  ],
  ['another harm', causeOf(RUN.with(3, 'more harm')), [STARTS, 'more harm', 'cause']],
  ['another fault', causeOf(RUN.with(1, 'fault')), RUN.with(1, 'fault')],
  ['another Check', causeOf(RUN, 'Check b'), RUN],
  ['a Check of the same name in another file', causeOf(RUN, 'Check a', 'b.yaml'), RUN],
  ['no run', causeOf(undefined), undefined],
])('a second finding with %s', (_name, second, expected) => {
  expect(withRunsToldOnce([causeOf(RUN), second]).map(({ findings }) => findings[0].brief)).toEqual([RUN, expected])
})
