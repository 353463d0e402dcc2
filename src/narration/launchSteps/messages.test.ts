import { describe, expect, it } from 'vitest'
import { runOf } from '#content/scenarios/golden.fixture.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { messageEntry } from '#model/messages/index.ts'
import { roleOf } from '#model/roles.ts'
import { storyOf, type StoryMessage } from './messages.ts'

function narrated(document: ScenarioDocument): ReturnType<typeof storyOf> {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error('the scenario is valid')
  return storyOf(runOf(parsed.value))
}

const line = ({ step, from, to, meaning, app, offered, state }: StoryMessage): string =>
  `${step} ${from} > ${to}: ${[meaning, JSON.stringify(offered) ?? app, state].join(' ').trim()}`

describe('the story of the first app', () => {
  const steps = narrated(FIRST_APP)

  it('consists of the twelve steps, each with sender, receiver and meaning', () => {
    expect(steps.map(line)).toMatchInlineSnapshot(`
      [
        "1 client > scheduler: finds",
        "2 master > scheduler: offers {"cpus":1,"memMb":128}",
        "3 scheduler > master: declines",
        "4 client > scheduler: asks my-app",
        "5 master > scheduler: offers {"cpus":1,"memMb":128}",
        "6 scheduler > master: accepts my-app",
        "7 master > agent: launches my-app",
        "8 agent > executor: launches my-app",
        "9 executor > agent: reports my-app TASK_RUNNING",
        "10 agent > master: reports my-app TASK_RUNNING",
        "11 master > scheduler: reports my-app TASK_RUNNING",
        "12 scheduler > client: reports my-app TASK_RUNNING",
      ]
    `)
  })
})

it('draws each message as the lab does', () => {
  const parsed = parseScenario(FIRST_APP)
  if (!parsed.ok) throw new Error('the scenario is valid')
  const trace = runOf(parsed.value)
  const role = (n: number) => roleOf(trace.text(n), (id) => id === 'agent-1')
  for (const { sent, kind } of storyOf(trace)) {
    const name = trace.nameAt(sent)
    const entry = messageEntry(name, role(trace.from[sent] as number), role(trace.to[sent] as number))
    expect([name, entry?.kind]).toEqual([name, kind])
  }
})
