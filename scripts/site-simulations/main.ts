/** Runs every simulation whose result is not in the cache. The build starts it as a worker thread, in the project's root. */
import { globSync } from 'node:fs'
import { isInThisBuild } from '../../lessons/site/build/first-pages.ts'
import { figureFileNamed, figureFiles } from '../../lessons/site/features/figures/catalogue.ts'
import { namesWithOpening } from '../../lessons/site/features/figures/opening/names.ts'
import { HOME_PROMISE } from '../../lessons/site/features/promises/catalogue.ts'
import { simulate } from './simulate.ts'

for (const file of figureFiles().filter(isInThisBuild)) await simulate('still', file)
for (const file of namesWithOpening().map(figureFileNamed).filter(isInThisBuild)) await simulate('opening', file)
for (const file of globSync('lessons/gallery/*/check.yaml').filter(isInThisBuild)) await simulate('check', file)
await simulate('showcase', 'lessons/site/build/simulations/shop.yaml')
await simulate('promise', HOME_PROMISE)
