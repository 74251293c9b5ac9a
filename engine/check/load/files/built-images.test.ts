import { expect, test } from 'vitest'
import { tree } from '../fixtures.ts'
import { builtImageFinder } from './built-images.ts'

const files = tree({
  '/Tiltfile': 'docker_build("outside", ".")',
  '.git/HEAD': '',
  Tiltfile: 'docker_build("api", ".")',
  'web/skaffold.yaml': 'build: {artifacts: [{image: web}, {image: 1}]}',
  'web/a.yaml': '',
})

test.each(['web', 'web/a.yaml'])(
  'the images of %s are built in its folder or above it, within the repository',
  (path) =>
    expect(builtImageFinder(files)(path)).toEqual([
      { name: 'web', tool: 'Skaffold' },
      { name: 'api', tool: 'Tilt' },
    ]),
)

test('standard input has no built images', () => expect(builtImageFinder(files)('<stdin>')).toEqual([]))
