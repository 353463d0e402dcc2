// @module-tag long
// @vitest-environment happy-dom
import { unmet } from '#features/lessons/analysis/judge.fixture.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { beginLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { appliedFromStart } from '#model/lesson/fromStart.ts'
import { makePatch } from '#model/patch.ts'
import { closeDialog, type DialogName, openDialog } from '#store/session/openPanels.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { OperateDialog } from '#ui/panels/act/operate/OperateDialog.tsx'
import { SubmitDialog } from '#ui/panels/act/submit/SubmitDialog.tsx'
import { Editor } from '#ui/panels/edit/editor/Editor.tsx'
import { AgentEditor } from '#ui/panels/inspect/cluster/AgentEditor.tsx'
import { fill, renderInApp } from '#ui/render.fixture.tsx'
import { useOpenPanels } from '#ui/widgets/context.ts'
import { changeTexts } from '#ui/changes/changeText.ts'

/** The texts for a form's fields, by the start of their labels. */
type Fields = Readonly<Record<string, string>>
/** `rows`: the range of the fields with one label that get the text; default: all. */
type Move = readonly [
  dialog: DialogName | 'agentCard',
  about: string | null,
  fields: Fields,
  rows?: readonly [number, number],
]

const editApp = (app: string, fields: Fields): Move => ['submit', app, fields]
const action = (name: string, fields: Fields): Move => ['operate', name, fields]
const editScenario = (fields: Fields, rows?: Move[3]): Move => ['editor', null, fields, rows]

/** What a learner does after reading the last hint. */
const MOVES: Readonly<Record<string, Move>> = {
  'half-the-cluster-free': editApp('/big', { CPUs: '1' }),
  'quota-is-a-limit': editScenario({ 'Quota limits': 'cpus:4;mem:1024' }),
  'port-10000': editApp('/lb', { 'Host ports': 'false' }),
  'wrong-role': editApp('/lb', { 'Accepted resource roles': '*' }),
  'two-of-the-same': action('killTask', { Task: 'j1' }),
  'early-revive': action('revive', { Framework: 'late' }),
  'endless-no': editScenario({ 'Decline filter duration': '120' }),
  'impossible-spread': ['agentCard', 'small', { CPUs: '8' }],
  'never-ready': action('healLink', {}),
  'second-seat': editApp('/one', { 'Minimum health capacity': '0', 'Maximum over capacity': '0' }),
  'public-agents': editScenario({ Role: 'slave_public' }),
  'hoarded-offers': editScenario({ 'Offer timeout': '10' }),
  'zero-seconds': editScenario({ 'Failover timeout': '60' }),
  'one-minute-pull': editScenario({ 'Executor registration timeout': '120' }),
  'dead-node': action('markAgentGone', { Agent: 'agent-1' }),
  'sick-watchman': editApp('/shop', { Protocol: 'MESOS_HTTP' }),
  'many-idle-one-hungry': editScenario({ 'Decline filter duration': '600' }, [1, 9]),
}

/** These open after the damage: the move also takes the button “Apply it from the start”. */
const TOO_LATE = ['sick-watchman']

function Forms() {
  const { name, about = null } = useOpenPanels(({ dialog }) => dialog) ?? {}
  if (name === 'agentCard') return <AgentEditor id={about} />
  if (name === 'editor') return <Editor />
  return name && (name === 'submit' ? <SubmitDialog about={about} /> : <OperateDialog about={about} />)
}

it.each(CHALLENGES)('$id is solved in a form, without JSON', async (lesson) => {
  const { app, work, branch } = await renderInApp(<Forms />)
  beginLesson(app, lesson)
  await vi.waitUntil(() => (work(), !app.panels.getState().isSeekingPart), { timeout: 60_000, interval: 1 })
  const [dialog, about, fields, rows = []] = MOVES[lesson.id]
  await act(async () => openDialog(app.panels, dialog, about))
  for (const [label, text] of Object.entries(fields)) {
    for (const field of screen
      .getAllByLabelText(new RegExp(`^${label}`), { selector: 'input, select' })
      .slice(...rows)) {
      fill(field, text)
      fireEvent.blur(field)
    }
  }
  // The editor runs its last change when it closes.
  if (dialog === 'editor' || dialog === 'agentCard') await act(async () => closeDialog(app.panels))
  else fireEvent.click(screen.getByText(/^(Update app|Run)$/))

  const { scenario, parts } = lesson
  const left = (document) => unmet(parts[0].goal, scenario, makePatch(scenario, document))
  const { document, trace } = branch()
  const solved = TOO_LATE.includes(lesson.id) ? appliedFromStart(document, scenario) : document
  expect(changeTexts(app.store.getState().words, scenario, solved, trace)).toMatchSnapshot()
  expect(left(solved)).toBe('')
})
