import { expect, test } from 'vitest'
import { withSharedTokenColours } from './token-colours.ts'

const FREQUENT = '<span style="--0:#7FDBCA;--1:#111111">a</span>'.repeat(3)
const RARE = '<span style="--0:#ECC48D;--1:#3B61B0">b</span>'

test('frequent colours move to one rule, and rare ones stay', () => {
  expect(withSharedTokenColours(`<head></head>${FREQUENT}${RARE}`)).toBe(
    `<head><style>[style="--t:0"]{--0:#7FDBCA;--1:#111111}</style></head>${'<span style="--t:0">a</span>'.repeat(3)}${RARE}`,
  )
})

test('markup without a head keeps its colours', () => expect(withSharedTokenColours(FREQUENT)).toBe(FREQUENT))
