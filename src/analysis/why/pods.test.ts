import { describe, expect, it } from 'vitest'
import { cluster, explainAt } from './incidents.fixture.ts'

describe('a waiting pod', () => {
  it('is explained by the sum of its containers and its executor', () => {
    const exec = { command: { shell: 'sleep 600' } }
    const containers = ['one', 'two'].map((name) => ({ name, resources: { cpus: 2, mem: 64 }, exec }))
    const body = { id: '/pair', containers }
    const post = { atMs: 2000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body }
    const document = cluster([{ id: 'a', resources: 'cpus:4;mem:4096;disk:10000' }], [post])
    const { agents } = explainAt({ ...document, untilMs: 30_000 }, '/pair', 30_000)
    expect(agents[0].misfits).toMatchObject([{ reason: 'InsufficientCpus', needed: '4.1' }])
  })
})
