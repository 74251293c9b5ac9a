/** The exhaustive search breaks each broken Check of the gallery, and decides every case of each fixed twin. */
import { describe, expect, test } from 'vitest'
import { exhaustiveGalleryCheck, galleryCases } from '../../tests/exhaustive/gallery-checks.ts'
import { runGalleryCheck } from '../site/build/simulations/counterexample.ts'

function search(name, file) {
  const { text, hasFaults } = exhaustiveGalleryCheck(name, file)
  const { expectations, faultCoverage } = runGalleryCheck(text)
  return { verdicts: expectations.map(({ verdict }) => verdict), faultCoverage, hasFaults }
}

describe.each(galleryCases())('%s', (name) => {
  test('is broken', () => {
    expect(search(name, 'check.yaml').verdicts).toEqual(['broken'])
  })

  test('has a fixed twin that holds in every case', () => {
    const { verdicts, faultCoverage, hasFaults } = search(name, 'fixed.yaml')
    expect(verdicts).toEqual(['held'])
    expect(faultCoverage?.search === 'exhaustive').toBe(hasFaults)
    const cases = faultCoverage?.cases ?? []
    expect(cases.length > 0).toBe(hasFaults)
    expect(cases.map(({ decided }) => decided)).toEqual(cases.map(({ total }) => total))
  })
})
