import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { TERMS } from './terms.ts'

const manualPage = (name: string) => readFileSync(new URL(`../../../docs/${name}.md`, import.meta.url), 'utf8')

it('only the agent is matched with the kubelet', () => {
  expect(TERMS.filter(({ kubernetes }) => kubernetes?.includes('kubelet')).map(({ id }) => id)).toEqual(['agent'])
  expect(manualPage('glossary').match(/^\|.*kubelet.*/gm)).toEqual([expect.stringMatching(/^\| agent /)])
})

it('the manual’s English glossary has no Chinese', () => {
  expect(manualPage('glossary')).not.toMatch(/\p{Script=Han}/u)
})
