import { parseScenario } from '#model/scenario/parse.ts'
import { describe, expect, it } from 'vitest'
import { areSimilarColors, ownerColorIndex } from './owners.ts'

const marathon = { id: 'marathon', kind: 'marathon' }
const submit = (atMs, id) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 9' } })

function colorsOf(frameworks, actions) {
  const parsed = parseScenario({ version: 1, agents: [{ id: 'agent-1' }], frameworks, actions })
  expect(parsed.ok).toBe(true)
  return (app, framework = 'marathon') => ownerColorIndex(parsed.value, { framework, app })
}

describe('ownerColorIndex', () => {
  it('gives apps the first colours and Marathon the last', () => {
    const color = colorsOf([marathon], [submit(1, 'web'), submit(2, '/api')])
    expect([color('/web'), color('/api'), color(null), color(null, 'marathon~2')]).toEqual([1, 2, 7, 7])
  })

  it('keeps colours when others come and go', () => {
    const destroy = { atMs: 3, do: 'destroyApp', framework: 'marathon', app: '/web' }
    const batch = { id: 'batch', kind: 'batch', startAtMs: 4 }
    const color = colorsOf([marathon, batch], [submit(1, '/web'), submit(2, '/api'), destroy, submit(5, '/db')])
    expect([color('/api'), color(null, 'batch'), color('job', 'batch'), color('/db')]).toEqual([2, 3, 3, 4])
  })

  it.each([0, 1, 2, 3, 4, 5, 6, 7, 8])('gives three frameworks that join after %i apps dissimilar colours', (count) => {
    const teams = ['a', 'b', 'c'].map((id) => ({ id, kind: 'batch', startAtMs: 100 }))
    const apps = Array.from({ length: count }, (_, n) => submit(n + 1, `/app-${n}`))
    const color = colorsOf([marathon, ...teams], apps)
    const [a, b, c] = teams.map(({ id }) => color(null, id))
    expect([areSimilarColors(a, b), areSimilarColors(a, c), areSimilarColors(b, c)]).toEqual([false, false, false])
  })

  it('finds apps in groups and in requests', () => {
    const group = { id: '/shop', apps: [{ id: 'cart' }], groups: [{ id: 'db', apps: [{ id: 'main' }] }] }
    const request = { do: 'request', framework: 'marathon' }
    const color = colorsOf(
      [marathon],
      [
        { atMs: 1, do: 'submitGroup', framework: 'marathon', group },
        { atMs: 2, ...request, method: 'POST', path: '/v2/apps', body: { id: 'web' } },
        { atMs: 3, ...request, method: 'PUT', path: '/v2/apps/api', body: {} },
      ],
    )
    expect(['/shop/cart', '/shop/db/main', '/web', '/api'].map((app) => color(app))).toEqual([1, 2, 3, 4])
  })
})
