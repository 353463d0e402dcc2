/** The popover's contents for a component: what it does, how it is, and what the user can do to it. */
import type { Decision } from '#facts/drf/decision.ts'
import { barsAt } from '#views/flow/bars.ts'
import { type Block, blocksOf, hostUseOf, usesResources } from '#views/flow/blocks.ts'
import { queuedIn, wrongBeliefsAt } from '#views/flow/schedulers.ts'
import { historyOf } from '#facts/history/history.ts'
import { statesAt } from '#facts/history/steps.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { cpusAndMemoryText } from '#narration/text/amounts.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { clusterStatusAt, noEffectReason } from '#store/session/possible.ts'
import { openSubmitForm } from '#store/session/work.ts'
import type { ReactNode } from 'react'
import { actionLabel } from '../acting/actionLabel.ts'
import { componentActionMenu } from '../acting/actionMenus.ts'
import { performUserAction } from '../acting/perform.ts'
import { CurrentShares } from '../panels/inspect/drf/FairShares.tsx'
import { blockStyle } from '../theme/fills.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { onSingleClick } from '../widgets/doubleClick.ts'
import { Dropdown } from '../widgets/Menu.tsx'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useMayAct } from '../widgets/useMayAct.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { blockName } from './blockLabel.ts'
import { beliefText, boxStateAt } from './boxState.ts'
import type { Lane } from './lanes.ts'
import styles from './popover.module.css'

interface DetailsProps {
  readonly lane: Lane
  readonly now: TraceMoment
}

/** The tasks of a pod differ in their container: `/shop v2 (web)`. */
export function taskName(block: Pick<Block, 'name' | 'version'>, id: string): string {
  const container = parsePodTaskId(id)?.container
  return container ? `${blockName(block)} (${container})` : blockName(block)
}

function HostUse({ lane, now }: DetailsProps): ReactNode {
  const { intents } = useApp()
  const words = useWords('flow')
  const { t } = words
  const colorOf = useOwnerColor()
  const run = runIndex(now.trace, now.scenario)
  const bars = barsAt(run, now.ordinal).filter(({ task }) => task.agent === lane.id)
  const { real, counted } = hostUseOf(run, bars, now.ordinal)
  const textOf = ({ cpus, mem }: typeof real): string => cpusAndMemoryText(words, cpus, mem)
  const hasMaster = !statesAt(historyOf(now), 'master', now.ordinal).includes('down')
  return (
    <>
      <dl>
        <dt>{t('use.total')}</dt>
        <dd>{textOf(lane)}</dd>
        <dt>{t('use.real')}</dt>
        <dd>{textOf(real)}</dd>
        {hasMaster && textOf(counted) !== textOf(real) ? (
          <>
            <dt className={styles.belief}>{t('use.counted')}</dt>
            <dd className={styles.belief}>{textOf(counted)}</dd>
          </>
        ) : null}
      </dl>
      <div className={styles.tasks}>
        {blocksOf(run, bars, now.ordinal).flatMap((block) =>
          block.tasks.map(({ id }) => (
            <button
              key={`${block.owner.framework} ${id}`}
              type="button"
              aria-label={t(`task.${block.look}`, { name: taskName(block, id) })}
              onClick={() => intents.openBox({ id, framework: block.owner.framework })}
            >
              <i style={blockStyle(colorOf(block.owner))} />
              {usesResources(block.look) ? taskName(block, id) : <s>{taskName(block, id)}</s>}
            </button>
          )),
        )}
      </div>
    </>
  )
}

function Actions({ lane, now }: DetailsProps): ReactNode {
  const app = useApp()
  const words = useWords('flow')
  const { id, kind } = lane
  if (kind === 'client')
    return <Button onClick={() => openSubmitForm(app.panels, 'app')}>{words.t('act.newApp')}</Button>
  const status = clusterStatusAt(now)
  const crash =
    kind === 'master' ? ({ do: 'crashMaster' } as const) : ({ do: 'crashScheduler', framework: id } as const)
  const canCrash = kind !== 'agent' && noEffectReason(crash, status) === null
  const action = boxStateAt(lane, now, status).action ?? (canCrash ? crash : undefined)
  return (
    <>
      {action ? (
        <Button onClick={onSingleClick(() => performUserAction(app, words, action))}>
          {actionLabel(words, action)}
        </Button>
      ) : null}
      <Dropdown groups={() => componentActionMenu(app, words, id)}>{words.t('actions')}</Dropdown>
    </>
  )
}

export function ComponentState({ lane, now }: DetailsProps): ReactNode {
  const words = useWords('flow')
  const { states, isTrouble } = boxStateAt(lane, now, null)
  if (lane.kind === 'client') return null
  return (
    <span className={styles.state} data-trouble={isTrouble || undefined}>
      {words.series(states.map((one) => words.t(`is.${one}`))) || words.t('is.running')}
    </span>
  )
}

interface ComponentDetailsProps extends DetailsProps {
  /** Where actions happen. `now` is earlier while a row is selected. */
  readonly present: TraceMoment
  readonly decision: Decision | null
}

export function ComponentDetails({ lane, now, present, decision }: ComponentDetailsProps): ReactNode {
  const words = useWords('flow')
  const { t } = words
  const phrases = new Phrases(words)
  const mayAct = useMayAct()
  const { purpose, isDown } = boxStateAt(lane, now, null)
  const beliefs = useHidesCauses() ? [] : wrongBeliefsAt(now).filter(({ holder }) => holder === lane.id)
  const queued = lane.kind === 'scheduler' && !isDown ? queuedIn(now, lane.id) : []
  const waiting = queued.map(({ name, count }) => (count > 1 ? `${name} × ${words.number(count)}` : name))
  return (
    <>
      <p>{t(`about.${purpose}`)}</p>
      {waiting.length > 0 ? (
        <p className={styles.fact}>{t('queued', { name: phrases.truncatedList(waiting) })}</p>
      ) : null}
      {beliefs.map((belief, index) => (
        <p key={index} className={styles.belief}>
          {beliefText(words, belief)}
        </p>
      ))}
      {lane.kind === 'agent' ? <HostUse lane={lane} now={now} /> : null}
      {lane.kind === 'master' && !isDown ? (
        <CurrentShares now={now} decision={decision} hasControls={mayAct && now.ordinal === present.ordinal} />
      ) : null}
      {mayAct ? (
        <div className="flex-wrap" data-not-exported>
          <Actions lane={lane} now={present} />
        </div>
      ) : null}
    </>
  )
}
