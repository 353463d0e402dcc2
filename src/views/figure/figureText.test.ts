// @module-tag long
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { userRun } from '#verification/truth/userRun.fixture.ts'
import { describe, expect, it } from 'vitest'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { momentOfResult, momentOfTime, OVERVIEW } from '../incident/incident.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { DIAGRAM_SYNTAX } from '#narration/text/diagramSyntax.ts'
import { mermaid } from '#narration/text/mermaid.fixture.ts'
import { figureOf, type RunFigure } from './figure.ts'
import { figureText, singleFigure } from './figureText.ts'
import { handoutFigures, wholeRunFigure } from './runFigures.ts'
import { seedCount } from '#verification/truth/seeds.fixture.ts'

const ARROW = /^ {2}p\d+-+(?:>>|x)p\d+: (.*)$/gm
const textOf = (figure: RunFigure, format = 'mermaid') => figureText(format, singleFigure(figure), WORDS)
const endOf = (run) => momentOfTime(run, run.trace.at[run.trace.count - 1])
const atDepth = ({ now }, depth: number) =>
  momentAt(now, { ...OVERVIEW, figure: 'sequence', depth, followsOne: true }, WORDS)

async function expectRowsOf(figure: RunFigure): Promise<void> {
  const text = textOf(figure)
  const rows = figure.sections.flatMap((section) => section.rows)
  let position = 0
  for (const label of figure.sections.flatMap(({ line, rows: own }) => [
    line.label,
    ...own.map((row) => row.drawnLabel ?? row.label),
  ])) {
    position = text.indexOf(DIAGRAM_SYNTAX.mermaid.escaped(label), position)
    expect(position, `"${label}" in\n${text}`).toBeGreaterThan(0)
    position = text.indexOf('\n', position)
  }
  const drawn = rows.filter(({ hops, fold }) => hops.length > 0 && !fold?.launch)
  const arrows = [...text.matchAll(ARROW)].map(([, label]) => label)
  const work = rows.filter(({ hops, lane, workMs }) => hops.length === 0 && lane && workMs !== undefined)
  expect(arrows, text).toHaveLength(drawn.flatMap(({ hops }) => hops).length + work.length)
  expect(arrows.filter((label) => !/\p{L}/u.test(label))).toEqual([])
  const { trace } = figure.moment.now
  const messages = drawn.flatMap(({ records }) => [...new Set(records)].filter((one) => trace.typeOf(one) === 'sent'))
  expect(
    messages.filter((one, index) => messages.indexOf(one) < index),
    text,
  ).toEqual([])
  expect(await mermaid.parse(text)).toMatchObject({ diagramType: 'sequence' })
}

describe('Mermaid has the labels of the figure in order, each message once, and words on each arrow', () => {
  it.each(EXAMPLES.map((example, index) => ({ ...example, depth: 1 + (index % 3) })))(
    '$id, also at depth $depth',
    async ({ document, depth }) => {
      const moment = endOf(overviewOfRun(document))
      await expectRowsOf(figureOf({ moment }, WORDS))
      await expectRowsOf(figureOf({ moment: atDepth(moment, depth) }, WORDS))
      await expectRowsOf(wholeRunFigure(moment.now, WORDS))
    },
  )

  it.each(Array.from({ length: seedCount(5, { nightly: 20 }) }, (_, index) => index + 1))(
    'generated run %i',
    async (seed) => {
      const moment = endOf(overviewOfRun(userRun(seed).document))
      await expectRowsOf(figureOf({ moment }, WORDS))
      await expectRowsOf(figureOf({ moment: atDepth(moment, 1) }, WORDS))
    },
  )
})

const WEB = submit(10_000, { id: '/web', instances: 3 })

/** The master crashes as soon as the first message of a step has arrived, and restarts at 38 s. */
function crashAfter(step: number) {
  const { trace } = overviewOfRun(cluster([WEB], 15_000))
  let sent = trace.ordinalAt(WEB.atMs)
  while (trace.typeOf(sent) !== 'sent' || trace.stepOf(sent) !== step) sent += 1
  const crash = { atMs: trace.at[trace.outcomeOrdinal[sent]] + 1, do: 'crashMaster' }
  const restart = { atMs: 38_000, do: 'restartMaster' }
  return momentOfResult(overviewOfRun(cluster([WEB, crash, restart], 120_000)), restart)
}

it.each([0, 1])('a crash at step 7 stands between steps 7 and 12, at depth %i', (depth) => {
  const moment = crashAfter(7)
  const text = textOf(figureOf({ moment: depth ? atDepth(moment, depth) : moment }, WORDS))
  expect(text).toMatch(/\(7\) [^]*: The master crashes[^]*: The master restarts[^]*(running|RUNNING)/)
  expect(text.split(': The master crashes')[0]).not.toMatch(/\(1[012]\) /)
})

it.each([0, 2])('a dead host has its missed pings and its times as notes, at depth %i', (depth) => {
  const moment = endOf(overviewOfRun('dead-host'))
  const text = textOf(figureOf({ moment: depth ? atDepth(moment, depth) : moment }, WORDS))
  expect(text).toMatch(/title \/web was down for 86\ss\n[^]*5 of 5 pings missed[^]*105\.9\ss/)
  expect(text).toMatch(/After agent-1 lost power: \/web was down for 86\ss<br\/>It is running again/)
})

it.each(['mermaid', 'plantuml'])('marks a lost message, and puts a timeout before its kill, in %s', (format) => {
  const { trace } = overviewOfRun(cluster([WEB], 15_000))
  const accept = trace.name.findIndex((name) => trace.text(name) === 'ACCEPT')
  const restart = { atMs: 12_000, do: 'restartMaster' }
  const run = overviewOfRun(cluster([WEB, { atMs: trace.at[accept], do: 'crashMaster' }, restart], 400_000))
  const text = textOf(wholeRunFigure(momentOfResult(run, restart).now, WORDS), format)
  expect(text).toMatch(/accepts agent-1 · lost\n[^]*launch timeout.*\n.*kill \/web/)
})

it('spans all lanes only with chapters, in Mermaid', () => {
  const figure = figureOf({ moment: endOf(overviewOfRun('dead-host')) }, WORDS)
  const text = figureText('mermaid', { ...singleFigure(figure), note: 'Look', setup: ['3 agents'] }, WORDS)
  expect(text.match(/Note over p0,p4/g)).toHaveLength(figure.sections.length)
  expect(text).toMatch(/Note: Look<br\/>3 agents · Simulated with Mesoscope\n/)
})

it("has every instance's launch and the later fault in a whole run's messages, as the transcript copies them", () => {
  const view = { ...OVERVIEW, figure: 'sequence', depth: 1, follow: { kind: 'all' } }
  const text = textOf(wholeRunFigure(endOf(overviewOfRun('dead-host')).now, WORDS, view))
  expect(text).toMatch(/SUBSCRIBE[^]*(RunTaskMessage[^]*){3}agent-1 loses power[^]*RunTaskMessage/)
})

it('says how many rows the Follow choice leaves out', () => {
  const moment = atDepth(momentOfResult(overviewOfRun(cluster([WEB], 20_000)), WEB), 1)
  expect(textOf(figureOf({ moment }, WORDS))).toMatch(/Follow: instance \d of 3 · \d+ rows hidden/)
})

it('names no cause while an exercise asks for it', () => {
  const words = { ...WORDS, hidesCauses: true }
  const moment = momentAt(endOf(overviewOfRun('dead-host')).now, OVERVIEW, words)
  expect(figureText('mermaid', singleFigure(figureOf({ moment }, words)), words)).not.toMatch(/power|pings/)
})

it.each(['mermaid', 'plantuml'])('hides the credentials in the name of an image, in %s', (format) => {
  const container = { type: 'DOCKER', docker: { image: 'ann:hunter2@registry.example/web:1' } }
  const moment = endOf(overviewOfRun(cluster([submit(1000, { id: '/web', container })], 40_000)))
  for (const shown of [moment, ...[1, 2, 3].map((depth) => atDepth(moment, depth))])
    expect(textOf(figureOf({ moment: shown }, WORDS), format)).not.toContain('hunter2')
})

it.each(['end; #x <br>\nloop $$x$$', '%%{init: {"theme": "dark"}}%%'])('keeps the name %j as text', async (id) => {
  const moment = endOf(
    overviewOfRun({
      version: 1,
      title: id,
      agents: [{ id: 'end', resources: 'cpus:2;mem:2048' }],
      frameworks: [
        { id: 'marathon', kind: 'marathon' },
        { id: 'jobs', kind: 'batch', tasks: [{ id: '<br>', cpus: 1, mem: 64 }] },
      ],
      actions: [act(1000, 'submitApp', { app: { id } })],
      untilMs: 2000,
    }),
  )
  for (const figure of [wholeRunFigure(moment.now, WORDS), figureOf({ moment: atDepth(moment, 3) }, WORDS)]) {
    const set = { title: id, notes: [id], note: id, setup: [id], runs: [{ name: id, figure }] }
    const text = figureText('mermaid', set, WORDS)
    expect(await mermaid.parse(text)).toEqual({ diagramType: 'sequence', config: {} })
    expect(text).not.toMatch(/<br>|\$\$|\nloop|%%/)
    expect(figureText('plantuml', set, WORDS)).not.toMatch(/<br>|\$\$|\nloop|%/)
  }
})

describe('a handout', () => {
  const numbersOf = ({ steps }) => steps.flatMap(({ number }) => number || [])

  it('has one figure for a launch, its fault and the repair', () => {
    const figures = handoutFigures(crashAfter(7).now, OVERVIEW, WORDS)
    expect(figures).toHaveLength(1)
    expect(numbersOf(figures[0])).toContain('7')
  })

  it('lists the steps in order if offers follow the launch', () => {
    const run = overviewOfRun(cluster([submit(10_000, { id: '/web', cpus: 2.5, instances: 9 })], 30_000))
    const [figure] = handoutFigures(endOf(run).now, OVERVIEW, WORDS)
    expect(numbersOf(figure)).toEqual(Array.from({ length: 12 }, (_, index) => `${index + 1}`))
  })

  it('has one figure for each incident, and explains each step once', () => {
    const actions = [
      WEB,
      submit(20_000, { id: '/api' }),
      { atMs: 30_000, do: 'crashAgent', agent: 'agent-1' },
      { atMs: 60_000, do: 'restartAgent', agent: 'agent-1' },
    ]
    const figures = handoutFigures(endOf(overviewOfRun(cluster(actions, 90_000))).now, OVERVIEW, WORDS)
    expect(figures.map(numbersOf)).toEqual([Array.from({ length: 12 }, (_, index) => `${index + 1}`), [], []])
  })
})
