import { describe, expect, it } from 'vitest'
import { parseApp } from '#model/marathon/answer.ts'
import type { App } from '#model/marathon/shape.ts'
import type { RunSpec } from './store.ts'
import { makePlan, planSteps } from './plan.ts'

function anApp(id: string, keys: object = {}): App {
  const app = parseApp({ id, cmd: 'sleep 1', ...keys })
  if (!app.ok) throw new Error(JSON.stringify(app.error.body))
  return app.value
}

function spec(id: string, version: number, configVersion = version, keys: object = {}): readonly [string, RunSpec] {
  return [id, { app: anApp(id, keys), version, lastScalingAt: version, configVersion }]
}

function described(original: readonly (readonly [string, RunSpec])[], target: readonly (readonly [string, RunSpec])[]) {
  const steps = planSteps({ original: new Map(original), target: new Map(target) })
  return steps.map((actions) => actions.map(({ action, app }) => `${action.replace('Application', '')} ${app}`))
}

/** docs/reference/marathon.md#deployment-plan */
describe('a deployment plan', () => {
  it('starts and scales a new app', () => {
    expect(described([], [spec('/a', 1)])).toEqual([['Start /a'], ['Scale /a']])
  })

  it('only scales if only the number of instances changed', () => {
    expect(described([spec('/a', 1)], [spec('/a', 2, 1)])).toEqual([['Scale /a']])
  })

  it('restarts if the configuration changed', () => {
    expect(described([spec('/a', 1)], [spec('/a', 2)])).toEqual([['Restart /a']])
  })

  it('scales to 0 instances regardless of other changes', () => {
    expect(described([spec('/a', 1)], [spec('/a', 2, 2, { instances: 0 })])).toEqual([['Scale /a']])
  })

  it('stops deleted apps first', () => {
    expect(described([spec('/a', 1)], [])).toEqual([['Stop /a']])
    expect(described([spec('/a', 1)], [spec('/b', 2)])).toEqual([['Stop /a'], ['Start /b'], ['Scale /b']])
  })

  it('omits unchanged apps', () => {
    expect(described([spec('/a', 1)], [spec('/a', 1)])).toEqual([])
  })

  it('scales an app before those that depend on it', () => {
    const web = spec('/web', 1, 1, { dependencies: ['/db'] })
    expect(described([], [web, spec('/db', 1)])).toEqual([['Start /db', 'Start /web'], ['Scale /db'], ['Scale /web']])
  })

  it('follows dependencies on groups, and over several levels', () => {
    const target = [
      spec('/front', 1, 1, { dependencies: ['/shop'] }),
      spec('/shop/cart', 1, 1, { dependencies: ['/shop/db'] }),
      spec('/shop/db', 1),
    ]
    expect(described([], target).slice(1)).toEqual([['Scale /shop/db'], ['Scale /shop/cart'], ['Scale /front']])
  })

  it('follows dependencies through unchanged apps', () => {
    const web = (version: number) => spec('/web', version, version, { dependencies: ['/mid'] })
    const mid = spec('/mid', 1, 1, { dependencies: ['/db'] })
    expect(described([web(1), mid, spec('/db', 1)], [web(2), mid, spec('/db', 2)])).toEqual([
      ['Restart /db'],
      ['Restart /web'],
    ])
  })

  it('contains the affected apps', () => {
    const change = {
      original: new Map([spec('/a', 1), spec('/b', 1)]),
      target: new Map([spec('/a', 2), spec('/b', 1)]),
    }
    expect(makePlan('id', 2, change).affectedApps).toEqual(['/a'])
  })
})
