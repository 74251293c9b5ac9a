import { expect, test } from 'vitest'
import { cluster } from '#engine/index.ts'
import { imageNotes } from './image-notes.ts'

test.each([
  ['--image=ngnix', 0],
  ['--image=python:3.12 -- -m http.server', 0],
  ['--image=registry.example.test/team/app:1', 1],
])('a Pod with %s gets %i notes', (flags, count) => {
  const { run, advance, world } = cluster({ nodes: 1 })
  run(`kubectl run app ${flags}`)
  advance('90s')
  expect(imageNotes(world())).toHaveLength(count)
})
