/** Runs every simulation whose result is not in the cache. The build starts it as a worker thread, in the project's root. */
import { globSync } from 'node:fs'
import { figureFileNamed, figureFiles } from '../../lessons/site/features/figures/catalogue.ts'
import { namesWithOpening } from '../../lessons/site/features/figures/opening/names.ts'
import { HOME_PROMISE } from '../../lessons/site/features/promises/catalogue.ts'
import { simulate } from './simulate.ts'

for (const file of figureFiles()) await simulate('still', file)
for (const name of namesWithOpening()) await simulate('opening', figureFileNamed(name))
for (const file of globSync('lessons/gallery/*/check.yaml')) await simulate('check', file)
await simulate('showcase', 'lessons/site/build/simulations/shop.yaml')
await simulate('promise', HOME_PROMISE)
