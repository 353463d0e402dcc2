/** Computes the board for the moment that the page shows. */
import { boardAt } from '#views/charts/board.ts'
import { componentGroup, groupsOfChain, isGroupOfLane, type MachineGroup } from '#views/charts/boardGroups.ts'
import { boardStepAt } from '#views/charts/boardStep.ts'
import { chainOfMachines, chainOfTask } from '#views/charts/chain.ts'
import { resolveLaneToMachine, withReactions } from '#views/charts/changedMachine.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { historyOf } from '#facts/history/history.ts'
import { taskAt } from '#facts/history/steps.ts'
import { componentsOf } from '#facts/trace/components.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import { ownerOf } from '#model/roles.ts'
import type { MachineChoice } from '#store/session/machineChoice.ts'
import { showsFlow } from '#store/session/flow.ts'
import { shownBox } from '#store/session/openBox.ts'
import { useOpenPanels, useSession, useWords } from '../../../widgets/context.ts'
import { useHidesCauses } from '../../../widgets/useHidesCauses.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useArrivedMoment } from '../../../widgets/useMoment.ts'
import { allMachineChoices } from './choices.ts'
import { presentedGroups } from './presentedGroups.ts'
import { useChain, useIsPredicting } from './useChain.ts'

export type BoardChoice = Pick<MachineChoice, 'lane' | 'lines' | 'showsAll'>

/** A clicked component or a lesson's machine that has no part in the launch, such as the client, is added to it. */
function extraGroups(now: TraceMoment, groups: readonly MachineGroup[], { lane, lines }: BoardChoice) {
  const { trace, scenario, ordinal } = now
  const lacksLane = lane !== null && !groups.some((group) => isGroupOfLane(group, lane))
  const ofLane = lacksLane ? [resolveLaneToMachine(trace, lane, ordinal, new Set(componentsOf(scenario).agents))] : []
  const shown = new Set(groups.flatMap(({ machines }) => machines.map(({ id }) => id)))
  return [...ofLane, ...lines]
    .filter((id) => !shown.has(id) && stateIndex(trace).at(id, trace.count) !== null)
    .map((id) => componentGroup(now, ownerOf(id) ?? id, [id]))
}

export function useBoard(choice: BoardChoice) {
  const words = useWords()
  const moment = useArrivedMoment()
  const now = withReactions(moment.now, useSession(showsFlow))
  const { trace, scenario, ordinal } = now
  const { owner, task } = useHighlight()
  const followed = useChain(moment)
  const box = useSession(shownBox)
  const clicked = box?.framework ? box : { id: task, framework: owner?.framework }
  const selected = clicked.framework && clicked.id && taskAt(historyOf(now), clicked.framework, clicked.id, ordinal)
  const chain = chainOfMachines(now, choice.lines) ?? ((selected && chainOfTask(now, selected)) || followed)
  const groups = choice.showsAll
    ? allMachineChoices(words, trace, ordinal).map(({ component, choices }) =>
        componentGroup(
          now,
          component,
          choices.map(({ id }) => id),
        ),
      )
    : groupsOfChain(now, chain)
  const step = boardStepAt(now, diagramModelOf(trace, scenario, moment.view, words), moment.row, moment.view)
  const options = { task: chain.task, isPredicting: useIsPredicting(), hidesCauses: useHidesCauses() }
  const board = boardAt(now, [...groups, ...extraGroups(now, groups, choice)], step, options)
  const isPresenting = useOpenPanels(({ presenting }) => presenting)
  const shown = isPresenting && !choice.showsAll ? presentedGroups(board.groups, chain, choice) : board.groups
  return { ...board, groups: shown, chain, now, reached: Math.max(ordinal, moment.reached.ordinal) }
}
