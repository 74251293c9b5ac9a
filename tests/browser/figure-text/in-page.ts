/** Runs in the browser. It draws frames of a figure with the site's styles and typeface, and examines their text. */
import '../../../node_modules/@astrojs/starlight/dist/style/layers.css'
import '../../../node_modules/@astrojs/starlight/dist/style/props.css'
import '../../../node_modules/@astrojs/starlight/dist/style/reset.css'
import '../../../lessons/site/ui/styles/font.css'
import '../../../lessons/site/ui/styles/members.css'
import { loadView } from '../../../lessons/site/features/figures/view/use-picture-view.ts'
import { draw, pictureViews, type Shot } from '../../../scripts/figures/sheet.tsx'
import { textFaults } from './text-faults.ts'

export { textFaults }

/** Returns the faults of each shot. All of them show one figure in one language. */
export async function faultsOfShots(shots: readonly Shot[]): Promise<readonly (readonly string[])[]> {
  const { figure, language } = shots[0]!
  const { picture } = figure.show
  if (picture) pictureViews.set(picture.name, await loadView(picture.name))
  document.documentElement.lang = language === 'en' ? 'en' : 'zh-CN'
  await document.fonts.load('1em Figtree')
  draw(shots)
  // A drawing measures its width, and is then laid out again.
  await new Promise((resolve) => setTimeout(resolve))
  for (const animation of document.getAnimations())
    if (animation.effect!.getComputedTiming().endTime !== Infinity) animation.finish()
  const faults = [...document.querySelectorAll('.live')].map(textFaults)
  // Without faults, no screenshot is taken, so the figures are removed before the browser paints them.
  if (faults.flat().length === 0) draw([])
  return faults
}
