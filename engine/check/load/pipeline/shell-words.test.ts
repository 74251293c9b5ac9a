import { expect, test } from 'vitest'
import { pipelineOf } from './fixtures.ts'

/** The namespace that a command gets from `word`, after the lines of `setup`. Undefined if it is not known. */
const valueOf = (setup: string, word: string): string | undefined =>
  pipelineOf({ 'deploy.sh': `${setup}\nkubectl apply -f k8s -n ${word}` }).commands[0]!.namespace

test.each([
  ['A=shop', '${A:-other}', 'shop'],
  ['A=', '${A:-other}', 'other'],
  ['A=\n: ${A:=shop}', '$A', 'shop'],
  ['A=\n: ${A:-shop}', 'x$A', 'x'],
  ['A=shop', '${A:?missing}', 'shop'],
  ['A=1', 'shop${A:+-dev}', 'shop-dev'],
  ['A=', 'shop${A:+-dev}', 'shop'],
  ['A=a-b-c', '${A#*-}', 'b-c'],
  ['A=a-b-c', '${A##*-}', 'c'],
  ['A=a-b-c', '${A%-*}', 'a-b'],
  ['A=a-b-c', '${A%%-*}', 'a'],
  ['A=a-b-c', '${A/-/x}', 'axb-c'],
  ['A=a-b-c', '${A//-/x}', 'axbxc'],
  ['A=Shop', '${A,,}', 'shop'],
  ['A=shop', '${A:1}', undefined],
  ['', '${A%-dev}', undefined],
  ['A=shop', '${A%$B}', undefined],
  ['A=(one two)', '${A[1]}', 'two'],
  ['A=(one two)', '${A[$I]}', undefined],
  ['A=shop', '${!A}', undefined],
  ['', 'shop-$((1 + 1))', undefined],
  ['set -- one two', '$2', 'two'],
  ['set -- one', 'x$2', 'x'],
  ['set -- one two three\nshift', '$1', 'two'],
  ['set -- one two three\nshift 2', '$1', 'three'],
  ['A=shop\nunset A', '$A', undefined],
  ['export A=shop', '$A', 'shop'],
  ['A=shop\nread A', '$A', undefined],
])('after %j, %s is %s', (setup, word, expected) => expect(valueOf(setup, word)).toBe(expected))

test.each([
  ['$(echo shop)', 'shop'],
  ['$(echo -n shop)', 'shop'],
  ['$(printf "%s-%s" shop dev)', 'shop-dev'],
  ['$(basename stages/shop)', 'shop'],
  ['$(basename stages/shop/)', 'shop'],
  ['$(basename stages/shop.yaml .yaml)', 'shop'],
  ['$(basename shop .yaml)', 'shop'],
  ['$(basename $OTHER)', undefined],
  ['$(basename $PWD)', undefined],
  ['$(dirname shop/web)', 'shop'],
  ['$(echo shop | sort | uniq)', 'shop'],
  ['$(echo shop | sed s/o/i/)', undefined],
  ['$(git branch --show-current)', undefined],
  ['$(ls k8s)', undefined],
])('the output of %s is %s', (word, expected) => expect(valueOf('', word)).toBe(expected))
