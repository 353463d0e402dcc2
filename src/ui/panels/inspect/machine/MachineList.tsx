/** The machines that exist at the cursor with their states, grouped by component. */
import type { TraceMoment } from '#derive/trace/moment.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { stateText } from '../../../widgets/names.ts'
import { allMachineChoices, MAX_COMPONENTS, MAX_MACHINES_PER_COMPONENT } from './choices.ts'

export function MachineList({ now: { trace, ordinal } }: { readonly now: TraceMoment }): ReactNode {
  const words = useWords('machine')
  const states = stateIndex(trace)
  const groups = allMachineChoices(words, trace, ordinal)
  const mayBeCut =
    groups.some(({ choices }) => choices.length > MAX_MACHINES_PER_COMPONENT) ||
    states.components(ordinal, MAX_COMPONENTS + 1).length > MAX_COMPONENTS
  return (
    <>
      {groups.map((group) => (
        <details key={group.name}>
          <summary>
            <b>{group.name}</b> {words.t('machine.listCount', { count: group.choices.length })}
          </summary>
          {group.choices.map(({ id, name }) => (
            <button key={id} type="button" onClick={() => openStateChart(id)}>
              <span>{name}</span> <span>{stateText(words, states.at(id, ordinal)?.state || 'down')}</span>
            </button>
          ))}
        </details>
      ))}
      {mayBeCut ? (
        <p className="muted">
          {words.t('machine.listLimit', { components: MAX_COMPONENTS, machines: MAX_MACHINES_PER_COMPONENT })}
        </p>
      ) : null}
    </>
  )
}
