/** Draws the picture of an example's card from its run. `answer` is the moment at which the example pauses. */
import { must } from '#base/assert.ts'
import type { Example } from '#content/scenarios/examples.ts'
import { agentViews } from '#narration/cluster/agents.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt, serviceIn, summarize } from '#facts/history/service.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { ownerColorIndex } from '#facts/trace/owners.ts'
import { scaleLinear, sum } from 'd3'
import { type Figure, HEIGHT, type Paint, type Picture, WIDTH } from './picture.ts'

const AGENT_GAP = 5

class Drawing {
  readonly paths: Partial<Record<Paint, string>> = {}

  /** `bottom` and `top` are fractions of the height. */
  box(paint: Paint, left: number, right: number, bottom = 0, top = 1): void {
    const [x0, x1, y0, y1] = [left, right, HEIGHT * (1 - top), HEIGHT * (1 - bottom)].map(Math.round)
    if (x0 !== x1 && top > bottom) this.paths[paint] = `${this.paths[paint] ?? ''}M${x0} ${y0}H${x1}V${y1}H${x0}z`
  }
}

const figure = (kind: Figure['kind'], count = 0, other = 0): Figure => ({ kind, count: Math.round(count), other })
const percent = (x: number): number => Math.round((100 * x) / WIDTH)
const cpusOf = (task: Task): number => parseAmounts(task.resources).cpus
const wantedOf = ({ counts }: Workload): number => counts.at(-1)?.wanted ?? 0

function paintOf({ scenario }: TraceMoment, { framework, kind, id }: Workload): Paint {
  return `owner-${ownerColorIndex(scenario, { framework, app: kind === 'job' ? null : id })}`
}

/** The agents' CPUs with their tasks, and the instance of a single app that has found no room. */
function drawAgents(answer: TraceMoment, first: Workload, rival?: Workload): Picture {
  const drawing = new Drawing()
  const agents = agentViews(answer)
  const running = serviceAt(first, answer.ordinal)
  const unplacedCpus = rival ? 0 : (wantedOf(first) - running) * cpusOf(must(first.tasks[0], 'one task runs'))
  const gaps = AGENT_GAP * (agents.length - (rival ? 1 : 0))
  const perCpu = (WIDTH - gaps) / (sum(agents, ({ total }) => total.cpus) + unplacedCpus)
  let left = 0
  for (const { id, total } of agents) {
    drawing.box('empty', left, left + total.cpus * perCpu)
    let x = left
    for (const task of [...first.tasks, ...(rival?.tasks ?? [])].filter(({ agent }) => agent === id)) {
      drawing.box(paintOf(answer, task.workload), x + 1, x + cpusOf(task) * perCpu - 1, 0.05, 0.95)
      x += cpusOf(task) * perCpu
    }
    left += total.cpus * perCpu + AGENT_GAP
  }
  drawing.box('unplaced', left, left + unplacedCpus * perCpu)
  return {
    paths: drawing.paths,
    signAt: percent(rival ? sum(first.tasks, cpusOf) * perCpu : (left + WIDTH) / 2),
    figure: rival
      ? figure('split', running, serviceAt(rival, answer.ordinal))
      : figure('running', running, wantedOf(first)),
  }
}

/** The ends of tasks that have failed, or were killed for a health check. */
function failuresOf({ tasks }: Workload, { ordinal }: TraceMoment) {
  return tasks
    .flatMap(({ steps }) => steps.find((step) => step.state === 'ended') ?? [])
    .filter((step) => step.ordinal <= ordinal && ['failed', 'health'].includes(step.end.cause))
}

function trackFigure(workload: Workload, fromMs: number, answer: TraceMoment): Figure {
  const levels = serviceIn([workload], fromMs, answer.at, answer.ordinal)
  const { downMs, shortMs, fewest, most, serving } = summarize(levels)
  const [wanted, failures] = [wantedOf(workload), failuresOf(workload, answer)]
  if (failures[0]) return figure(failures[0].end.cause === 'failed' ? 'failures' : 'killed', failures.length)
  if (downMs > 0) return figure('down', downMs / 1000)
  if (shortMs > 0) return figure('fewest', fewest, wanted)
  if (most > wanted) return figure('duplicates', most - wanted)
  if (serving < wanted) return figure('running', serving, wanted)
  if (fewest === wanted) return figure('neverDown')
  return figure('waits', ((levels.at(-1)?.fromMs ?? 0) - (workload.counts[0]?.atMs ?? 0)) / 1000)
}

/** How many instances serve over time, from a little before the cause until a little after the recovery. */
function drawTrack({ opensAtMs }: Example, answer: TraceMoment, workload: Workload): Picture {
  const drawing = new Drawing()
  const causeMs = answer.scenario.actions.find(({ atMs }) => atMs > opensAtMs)?.atMs ?? opensAtMs
  const lengthMs = answer.at - causeMs
  const endMs = answer.at + lengthMs * (serviceAt(workload, answer.ordinal) > 0 ? 0.25 : 0.05)
  const x = scaleLinear([causeMs - lengthMs * 0.18, endMs], [0, WIDTH]).clamp(true)
  // An app that runs when the example opens fills the margin before it.
  const dueMs = workload.counts[0]?.atMs ?? 0
  const levels = serviceIn([workload], Math.max(dueMs, opensAtMs), endMs)
  const wanted = wantedOf(workload)
  const most = Math.max(wanted, summarize(levels).most)
  drawing.box('empty', 0, WIDTH)
  for (const { fromMs, toMs, serving, expected } of levels) {
    const [left, right] = [fromMs === opensAtMs ? 0 : x(fromMs), x(toMs)]
    drawing.box(paintOf(answer, workload), left, right, 0, Math.min(serving, wanted) / most)
    drawing.box(serving < expected ? 'missing' : 'waiting', left, right, serving / most, wanted / most)
    drawing.box('duplicate', left, right, wanted / most, serving / most)
  }
  const upgraded = workload.service.filter(({ task, isTaskUp }) => isTaskUp && task && task.version > 1)
  for (const [k, { atMs }] of upgraded.entries()) drawing.box('newer', x(atMs), WIDTH, k / most, (k + 1) / most)
  for (const { atMs } of failuresOf(workload, answer)) drawing.box('failure', x(atMs), x(atMs) + 1)
  return { paths: drawing.paths, signAt: percent(x(causeMs)), figure: trackFigure(workload, opensAtMs, answer) }
}

export function drawPicture(example: Example, answer: TraceMoment): Picture {
  const [first, rival] = historyOf(answer).workloads
  const workload = must(first, 'an example has an app or a job')
  const isAboutRoom = example.setting === 'cpus' || example.setting === 'weight'
  return isAboutRoom ? drawAgents(answer, workload, rival) : drawTrack(example, answer, workload)
}
