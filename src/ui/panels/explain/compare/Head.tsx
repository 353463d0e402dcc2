/**
 * Head of the comparison: the two branches, where and why they diverge, the number of differences, and buttons to step
 * through them.
 */
import { editsBetween } from '#derive/compare/edits.ts'
import { compareWith, comparing } from '#store/compare/comparing.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { useBranchName } from '../../../shell/BranchMenu.tsx'
import { Button, CommandButton, IconButton, useChord } from '../../../widgets/Button.tsx'
import { useApp, useSessionShallow } from '../../../widgets/context.ts'
import { useScreenSize } from '../../../widgets/media.ts'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { SelectField } from '../../../widgets/Field.tsx'
import styles from './compare.module.css'
import { workIn } from './sides.ts'
import { differenceText, editText, isOneEdit, joined, whyText } from './differenceText.ts'
import type { Comparison, Paired } from './useComparison.ts'

/** Selects the second branch, swaps the two, and on a phone selects the visible one. */
function Choice({ labels, current, other, sides }: Comparison): ReactNode {
  const app = useApp()
  const { say, names } = labels
  const nameOf = useBranchName()
  const order = useSessionShallow((session) => session.order)
  const phone = useScreenSize() === 'phone'
  const side = useStore(comparing, (state) => state.side)
  return (
    <div className={styles.choice}>
      <span className={styles.a}>{say('name.left', { name: names.left })}</span>
      <Button variant="bare" onClick={() => workIn(app, other, sides)} aria-label={say('swap')} data-tip={say('swap')}>
        ⇄
      </Button>
      <b>{say('right')}</b>
      <SelectField
        label={say('with')}
        hidesLabel
        value={other}
        options={order.filter((id) => id !== current)}
        nameOf={nameOf}
        onChange={compareWith}
      />
      {phone ? (
        <Segmented
          label={say('side')}
          value={side}
          options={['left', 'right']}
          nameOf={(value) => say(value)}
          onChange={(value) => comparing.setState({ side: value })}
        />
      ) : null}
    </div>
  )
}

function Counts({ pair, labels, navigation }: Paired): ReactNode {
  const { say } = labels
  const { list } = pair.differences
  const next = useChord('nextDifference')
  const previous = useChord('previousDifference')
  const place = navigation.chosen === null ? null : say('place', { n: navigation.chosen + 1, count: list.length })
  return (
    <div className={styles.counts}>
      <output>{place ?? (list.length === 0 ? say('none') : say('count', { count: list.length }))}</output>
      <IconButton icon="left" label={say('previous')} chord={previous} onClick={() => navigation.go(-1)} />
      <IconButton icon="right" label={say('next')} chord={next} onClick={() => navigation.go(1)} />
    </div>
  )
}

/** Describes where the runs diverge: the edit, the first differing message, and the reason. */
function Story({ pair, labels, navigation }: Paired): ReactNode {
  const { say, words } = labels
  const { alignment, differences, left, right, isFinal } = pair
  const isMessage = ({ left: l, right: r }: (typeof differences.list)[number]): boolean =>
    (l >= 0 ? alignment.left.trace.type[l] : alignment.right.trace.type[r]) === 0
  const first = differences.list.findIndex(isMessage)
  const k = first >= 0 ? first : differences.list.length > 0 ? 0 : null
  const difference = k === null ? undefined : differences.list[k]
  const edits = editsBetween(left.document, right.document)
  const reason = difference ? whyText(labels, pair, difference, isOneEdit(edits)) : null
  const isSame = differences.list.length === 0 && differences.hidden === 0
  const summary = difference ? joined(labels, differenceText(labels, pair, difference), reason) : null
  const sentences = [
    isSame && isFinal ? say('same', { count: differences.equalAfter }) : '',
    editText(labels, pair, edits),
    summary === null ? '' : say(first >= 0 ? 'first.message' : 'first.record', { description: summary }),
  ]
  return (
    <p className={styles.story}>
      {sentences.filter((sentence) => sentence !== '').join(words.gap)}{' '}
      {k === null ? null : (
        <Button variant="bare" onClick={() => navigation.choose(k)}>
          {say('goFirst')}
        </Button>
      )}
      {differences.hidden > 0 ? (
        <span className={styles.aside}>
          {say('hidden', { count: differences.hidden })}{' '}
          <CommandButton id="deeper" variant="bare">
            {say('deeper')}
          </CommandButton>
        </span>
      ) : null}
      {isFinal && alignment.untilMs === Infinity ? null : (
        <span className={styles.aside}> {say('until', { s: words.seconds(alignment.untilMs) })}</span>
      )}
    </p>
  )
}

export function Head(comparison: Comparison): ReactNode {
  const { pair, labels } = comparison
  const { say } = labels
  const chord = useChord('compare')
  return (
    <header className={styles.head}>
      <div className={styles.top}>
        <Choice {...comparison} />
        {pair ? <Counts {...comparison} pair={pair} /> : <output>{say('working')}</output>}
        <IconButton icon="cross" label={say('close')} chord={chord} onClick={() => compareWith(null)} />
      </div>
      {pair ? <Story {...comparison} pair={pair} /> : null}
    </header>
  )
}
