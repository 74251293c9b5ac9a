/** The only script of the HTML reports. It makes their players interactive, and `scripts/build/report-script.js` bundles it. */
import { h, hydrate } from 'preact'
import { Player } from '#shared/player/player.ts'
import { Experiments } from './risks/report/html/experiments.ts'

for (const island of document.querySelectorAll<HTMLElement>('[data-island]')) {
  const props = JSON.parse(island.nextElementSibling!.textContent!)
  hydrate(island.dataset.island === 'run' ? h(Player, props) : h(Experiments, props), island)
}
