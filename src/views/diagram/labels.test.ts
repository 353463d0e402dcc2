// @module-tag long
import { BUILT_IN } from '#content/scenarios/index.ts'
import { INCIDENTS } from '#features/lessons/content/gallery/index.ts'
import { describe, expect, it } from 'vitest'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { runOf, WORDS } from './diagram.fixture.ts'
import { diagramModelOf } from './diagram.ts'

/** The routes of BCS' daemon are known by their templates. */
const DAEMON_ROUTE = /\/process\/\{id\}\S*/g

/** The labels at Wire, with folds closed and open. */
function labelsOf(document: unknown): string[] {
  const { rows } = runOf(document)
  const view = { depth: 3, follow: { kind: 'all' } } as const
  const closed = rows(view)
  const open = rows({ ...view, open: closed.flatMap(({ fold }) => fold?.ordinal ?? []) })
  return [...closed, ...open].flatMap(({ label, shortLabel }) => [label, shortLabel ?? ''])
}

const unfilled = (labels: string[]) => labels.filter((label) => /\{\w+\}/.test(label.replace(DAEMON_ROUTE, '')))

describe('placeholders in the names of messages', () => {
  const small = BUILT_IN.filter(({ document }) => document.agents.every(({ count = 1 }) => count <= 20))

  it.each(small.map(({ id }) => id))('are filled in %s', (id) => {
    expect(unfilled(labelsOf(id))).toEqual([])
  })

  it('are filled with the path of a health check and of a request', () => {
    const app = {
      id: '/web',
      portDefinitions: [{ port: 0 }],
      healthChecks: [{ protocol: 'HTTP', portIndex: 0, path: '/health', intervalSeconds: 5, timeoutSeconds: 2 }],
    }
    const labels = labelsOf(cluster([submit(2000, app), act(20_000, 'destroyApp', { app: '/web' })], 25_000))
    expect(unfilled(labels)).toEqual([])
    expect(labels.join()).toContain('GET /health')
    expect(labels.join()).toContain('DELETE /v2/apps/web')
  })
})

it('withholds the reason of a failed launch while causes are hidden', () => {
  const { trace, scenario, end } = runOf(INCIDENTS.find(({ id }) => id === 'one-minute-pull')?.document)
  const shown = (hidesCauses: boolean, cursor: number): string => {
    const words = { ...WORDS, hidesCauses }
    const overview = overviewOf(trace, scenario, words)
    const diagram = diagramModelOf(trace, scenario, { ...DEFAULT_VIEW, figure: 'overview' }, words)
    const texts = overview.chaptersAt(cursor).map((chapter) => {
      const rows = diagram.bodyAt(chapter.id, cursor).slice(0, Infinity)
      return [chapter, overview.detailsAt(chapter.id, cursor), overview.bodyAt(chapter.id, cursor), rows]
    })
    return JSON.stringify(texts)
  }
  const reason = /[^"]*(?:not register|registration.timeout)[^"]*/gi
  for (const cursor of [trace.ordinalAt(68_000), end]) {
    expect(shown(false, cursor)).toMatch(reason)
    expect(shown(true, cursor).match(reason)).toBeNull()
  }
})
