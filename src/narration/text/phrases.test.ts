import { expect, it } from 'vitest'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { Phrases } from './phrases.ts'

it('names a lone batch task by its own id, also if another id begins alike', () => {
  const tasks = ['job-big-0', 'job-0', 'etl-0', 'etl-1'].map((id) => ({ id, instance: id, app: '' }))
  expect(new Phrases(wordsFor('en', 'chapters')).tasks(tasks)).toBe('job-big-0, job-0, etl × 2')
})

it('adds up resources whose role ends in "ports"', () => {
  const texts = ['cpus(reports):2;mem(reports):256;ports(reports):[80-80]', 'ports:[81-81];cpus:1']
  expect(new Phrases(wordsFor('en', 'chapters')).totalResources(texts)).toMatch(/^3\sCPUs, 256\sMB$/)
})
