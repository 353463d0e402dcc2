// @module-tag long
import { SCENARIOS } from '#content/scenarios/index.ts'
import type { Depth } from '#model/trace/records.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { componentsOf } from '#facts/trace/components.ts'
import { mermaid } from './mermaid.fixture.ts'
import { sequenceDiagram } from './sequence.ts'

/** Names that contain Mermaid's keywords and special characters. */
const HOSTILE = 'end; %%note over #lt;b#gt; "x" <br> $$x$$'

function storyOf(id: string) {
  const parsed = parseScenario(SCENARIOS.find((scenario) => scenario.id === id)?.document)
  if (!parsed.ok) throw new Error(id)
  return { trace: simulate(parsed.value).trace, components: componentsOf(parsed.value) }
}

describe('a run as Mermaid', () => {
  it.each(['first-app', 'operators-day', 'bcs-launch'])(
    'is parsed by Mermaid itself: %s, at each depth',
    async (id) => {
      const { trace, components } = storyOf(id)
      for (const depth of [1, 2, 3] satisfies Depth[]) {
        const read = await mermaid.parse(sequenceDiagram('mermaid', trace, { components, depth }))
        expect(read).toMatchObject({ diagramType: 'sequence' })
      }
    },
  )

  it('is parsed for any names of messages and lanes', async () => {
    const { trace, components } = storyOf('first-app')
    const text = sequenceDiagram('mermaid', trace, {
      components,
      depth: 1,
      dialect: 'figure',
      words: () => HOSTILE,
      laneName: () => HOSTILE,
    })
    expect(text).toContain('note over')
    expect(await mermaid.parse(text)).toMatchObject({ diagramType: 'sequence' })
  })
})
