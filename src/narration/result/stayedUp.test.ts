import { expect, it } from 'vitest'
import { act, cluster, submit } from '../chapters/chapters.fixture.ts'
import { pauseAfter } from './result.fixture.ts'

it('tells the duplicates that lasted, not the moment of a scale-down', () => {
  const onLink = (atMs, name) => ({ atMs, do: name, between: ['master', 'agent-1'] })
  const container = { type: 'DOCKER', docker: { image: 'nginx' } }
  const actions = [
    submit(3000, { id: '/web', cpus: 2, mem: 256, instances: 5, container }),
    onLink(30_000, 'cutLink'),
    act(50_000, 'scaleApp', { app: '/web', instances: 2 }),
    onLink(150_000, 'healLink'),
  ]
  const { lines } = pauseAfter(cluster(actions, 200_000), 150_000)
  expect(lines.join(' ')).toContain('For 121 s, /web had duplicates: 4 instances instead of 2.')
})
