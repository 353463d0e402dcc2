import { expect, it } from 'vitest'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { hostLines, type SetupLine, workloadLines } from './setup.ts'

const texts = (lines: readonly SetupLine[]) =>
  lines.map(({ name, text }) => `${name} ${text}`.replaceAll(/\s/g, ' ').trim())

it('names the hosts only if they differ', () => {
  const small = { id: 'small', count: 30, resources: 'cpus:2;mem:2048' }
  const large = { id: 'large', resources: 'cpus:8;mem:512;gpus:1', attributes: { rack: 'a' } }
  const linesOf = (agents: readonly object[]) => texts(hostLines(WORDS, read({ ...cluster([], 1), agents }).scenario))
  expect(linesOf([small])).toEqual(['30 × 2 CPUs, 2 GB'])
  expect(linesOf([small, large])).toEqual([
    'small-1 … small-30 30 × 2 CPUs, 2 GB',
    'large 1 × 8 CPUs, 512 MB, 1 GPU, rack:a',
  ])
})

it('gives each workload’s size and constraints at the moment', () => {
  const actions = [
    submit(2000, { id: '/api', instances: 2, cpus: 0.5, mem: 256, constraints: [['hostname', 'UNIQUE']] }),
    { atMs: 8000, do: 'scaleApp', framework: 'marathon', app: '/api', instances: 3 },
  ]
  const document = cluster(actions, 10_000)
  const batch = { id: 'builds', kind: 'batch', tasks: [{ id: 'build', count: 4, cpus: 0.1, mem: 64 }] }
  const run = read({ ...document, frameworks: [...document.frameworks, batch] })
  const linesAt = (at: number) => texts(workloadLines(WORDS, { ...run, at, ordinal: run.trace.ordinalAt(at) }))
  expect(linesAt(0).toSorted()).toEqual(['/api 2 × 0.5 CPUs, 256 MB, hostname:UNIQUE', 'builds 4 × 0.1 CPUs, 64 MB'])
  expect(linesAt(9000)).toContain('/api 3 × 0.5 CPUs, 256 MB, hostname:UNIQUE')
})
