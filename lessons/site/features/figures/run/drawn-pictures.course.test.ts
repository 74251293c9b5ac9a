/** What the pictures of some figures draw, which their claims cannot measure. */
import { readFileSync } from 'node:fs'
import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { view as appliedFields } from '../../pictures/applied-fields/view.tsx'
import { view as owners } from '../../pictures/owners/view.tsx'
import type { PictureView } from '../../pictures/picture.ts'
import type { TimelineData } from '../../pictures/timeline/data.ts'
import { columnsOf } from '../../pictures/timeline/layout.ts'
import { view as volumes } from '../../pictures/volumes/view.tsx'
import { figureFileNamed } from '../catalogue.ts'
import { playClaim } from '../claims.ts'
import { view as sequence } from '../diagrams/sequence/view.tsx'
import { view as store } from '../diagrams/store/view.tsx'
import { loadFigure } from '../load.ts'
import { loadPictureData } from '../picture-data.ts'
import type { Frame } from '../protocol.ts'

async function framesOf(name: string, claim: number, edit = (text: string) => text): Promise<readonly Frame[]> {
  const file = figureFileNamed(name)!
  const { figure, claims } = loadFigure(file, edit(readFileSync(file, 'utf8')))
  await loadPictureData(figure.show.picture!.name)
  return playClaim(figure, claims[claim]!).frames
}

function htmlOf<Data>({ Graphic }: PictureView<Data>, { picture }: Frame): string {
  const { data, options, stage } = picture!
  return render(
    h(Graphic, { data: data as Data, options, stage, language: 'en', width: 572, setOptions: () => undefined }),
  )
}

test('apply-drift reveals its rules only once the file is applied', async () => {
  const frames = await framesOf('apply-drift', 0)
  const revealing = frames.filter((frame) => htmlOf(appliedFields, frame).includes('Leave it alone'))
  expect(new Set(revealing.map(({ measures }) => measures.after))).toEqual(new Set(['apply']))
})

test('all steps of apply-chain fit beside the labels on a phone', async () => {
  const { steps } = (await framesOf('apply-chain', 1)).at(-1)!.picture!.data as TimelineData
  expect(columnsOf(steps, 220, true).edges.at(-1)).toBeLessThanOrEqual(220)
  expect(columnsOf(steps, 2000, true).isUpright).toBe(false)
})

test.each([
  ['delete', true],
  ['get', false],
])('previous-log asks the node whether the logs are gone after kubectl %s', async (verb, isGone) => {
  const frames = await framesOf('previous-log', 3, (text) => text.replace('kubectl delete', `kubectl ${verb}`))
  expect(htmlOf(store, frames.at(-1)!).includes('logs were deleted')).toBe(isGone)
})

test('update-conflict highlights the refusal only once the copy is submitted', async () => {
  const frames = await framesOf('update-conflict', 0)
  expect(htmlOf(appliedFields, frames[0]!)).not.toContain('data-applies')
  expect(htmlOf(appliedFields, frames.at(-1)!)).toContain('data-applies')
})

test('deletion-policy does not say that the owner exists beside an orphan', async () => {
  const frames = await framesOf('deletion-policy', 0)
  expect(frames.findLast(({ measures }) => measures.after === 'orphan')!.measures['picture.rule']).toBeUndefined()
  expect(frames.at(-1)!.measures['picture.rule']).toBe('keep')
})

test.each([
  ['collector', 'cascading-deletion', 'Delete what it owned'],
  ['policies', 'deletion-policy', 'Remove the arrows, then the owner'],
  ['binding', 'claim-binding', 'let the claim wait'],
  ['reclaim', 'reclaim-policy', 'keep the PV and its data'],
])('the focus %s adds its rules to %s', async (focus, name, rule) => {
  const frame = (await framesOf(name, 0))[0]!
  const picture = { ...frame.picture!, options: { ...frame.picture!.options, focus } }
  const draw = (shown: Frame): string => (name.includes('deletion') ? htmlOf(owners, shown) : htmlOf(volumes, shown))
  expect(draw(frame)).not.toContain(rule)
  expect(draw({ ...frame, picture })).toContain(rule)
})

test('a released sequence gives the times of the first and the last failed check, and records the restart', async () => {
  const file = 'lessons/site/features/figures/file/sequence-v1.yaml'
  const { figure, claims } = loadFigure(file, readFileSync(file, 'utf8').replace('timeline: false', 'lanes: 1'))
  await loadPictureData('sequence')
  const { frames, problems } = playClaim(figure, claims[1]!)
  const last = frames.at(-1)!
  expect(problems).toEqual([])
  expect(htmlOf(sequence, last)).toMatch(/>2\.7 s–\s12\.7 s</)
  expect(last.timeline.lanes[0]!.at(-1)!.value.restarts).toBe(1)
})
