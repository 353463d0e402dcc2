/** The two diagrams with a common clock, cursor and scroll position. A phone shows one of them. */
import type { SideName } from '#derive/compare/whyDiffers.ts'
import type { Cursor } from '#derive/view.ts'
import { runCommand } from '#store/commands/commands.ts'
import { comparing } from '#store/compare/comparing.ts'
import type { MenuPlace } from '#store/session/openPanels.ts'
import type { Selection } from '#store/session/session.ts'
import { type ReactNode, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { Diagram } from '../../../diagram/OldDiagram.tsx'
import type { Controller } from '../../../diagram/controller.ts'
import type { DiagramProps } from '../../../diagram/types.ts'
import { diagramWords } from '../../../shell/diagramWords.ts'
import { useDiagramProps } from '../../../shell/useDiagramProps.ts'
import { AppContext, useApp, useSession } from '../../../widgets/context.ts'
import { useScreenSize } from '../../../widgets/media.ts'
import { MenuAt, type MenuGroup } from '../../../widgets/Menu.tsx'
import { followGroups, viewGroups } from '../../../acting/viewGroups.ts'
import { DeliveryDrag } from '../../act/delivery/DeliveryDrag.tsx'
import styles from './compare.module.css'
import { Linked } from './linked.ts'
import { focusLeft, workIn } from './sides.ts'
import type { Labels } from './differenceText.ts'
import type { Comparison, Paired } from './useComparison.ts'
import { besideCursor, type Pair } from './usePair.ts'

/** Labels of one diagram; its accessible name contains the branch. */
function useSideWords({ words, say, names }: Labels, side: SideName): DiagramProps['words'] {
  return useMemo(() => {
    const name = say(`name.${side}`, { name: names[side] })
    return { ...diagramWords(words), diagram: name, drawn: name, equal: (count) => say('equal', { count }) }
  }, [words, say, names, side])
}

/** Keeps the visible rows in place when rows above the cursor change. For a new model the diagram does so itself. */
function useSteady(pair: Pair, linked: Linked, cursor: Cursor): void {
  const before = useRef<
    (Pick<Pair, 'differences' | 'models'> & { readonly cursor: Cursor; readonly y: number }) | null
  >(null)
  useLayoutEffect(() => {
    const { differences, models } = pair
    const y = models.left.axis.yOf(cursor)
    const was = before.current
    before.current = { differences, models, cursor, y }
    const isSame = was?.cursor === cursor && was.models.left === models.left
    if (isSame && was.differences !== differences) linked.shift(y - was.y)
  }, [pair, linked, cursor])
}

interface HalfProps extends Paired {
  readonly linked: Linked
  readonly side: SideName
  readonly select: (selection: Selection | null) => void
  readonly openMenu: (menu: MenuPlace) => void
  /** The moment of this side's run at the common cursor. */
  readonly cursor: Cursor
}

/**
 * The diagram of the context's branch, with its name and its caption. The diagram under the pointer controls the
 * scrolling of the other one.
 */
function Half({ pair, labels, linked, side, setOpen, setTab, select, openMenu, cursor }: HalfProps): ReactNode {
  const box = useRef<HTMLElement>(null)
  useEffect(() => linked.watch(side, box.current), [linked, side])
  const [controller, setController] = useState<Controller | null>(null)
  const onController = useCallback(
    (made: Controller | null): void => {
      linked.take(side, made)
      setController(made)
    },
    [linked, side],
  )
  const words = useSideWords(labels, side)
  const selection = useSession((session) => (session.selection?.kind === 'record' ? session.selection.ordinal : null))
  const props = useDiagramProps((chosen) => {
    select(chosen)
    if (chosen) setTab('details')
  }, openMenu)
  // Open folds are named by the records of the left run.
  const foldOf = (ordinal: number): number => (side === 'left' ? ordinal : (pair.alignment.right.mate[ordinal] ?? -1))
  return (
    <figure className={styles.half} ref={box}>
      <figcaption className={styles.name}>{words.diagram}</figcaption>
      <div className={styles.drawing}>
        <Diagram
          {...props}
          {...{ cursor, selection, words, onController }}
          model={pair.models[side]}
          matches={pair.marks[side]}
          onOpenFold={(ordinal) => setOpen((open) => [...open, foldOf(ordinal)])}
          onCloseFold={(ordinal) => setOpen((open) => open.filter((other) => other !== foldOf(ordinal)))}
        />
        {controller ? <DeliveryDrag controller={controller} /> : null}
      </div>
    </figure>
  )
}

type SideProps = Omit<HalfProps, 'side' | 'select' | 'openMenu'>

function Left(props: SideProps): ReactNode {
  const { intents, panels } = useApp()
  const select = (selection: Selection | null): void => {
    focusLeft(props.sides)
    intents.select(selection)
  }
  return <Half {...props} side="left" select={select} openMenu={(menu) => panels.setState({ menu })} />
}

/** The other run has its own menus, whose actions first make it the current one. */
function Right(props: SideProps): ReactNode {
  const { pair, labels, sides, beside, other, cursor: common } = props
  const { say, words } = labels
  const { laid } = pair
  const app = useApp()
  // Memoized: the diagram treats a new object as a new moment and would scroll to the cursor.
  const cursor = useMemo(() => besideCursor(laid, common), [laid, common])
  const [menu, setMenu] = useState<MenuPlace | null>(null)
  const work = { label: say('work'), icon: 'branch' as const, run: () => workIn(app, other, sides) }
  const deliver = { label: words.t('act.deliver'), run: () => runCommand(beside, 'deliver') }
  const groupsOf = ({ what }: MenuPlace): readonly MenuGroup[] => {
    if (what.kind === 'lane') return [...viewGroups(beside, words, what.id), { items: [work] }]
    // The entry that moves the cursor to the message is omitted, as it would move the common clock; a double click does
    // that.
    const [follow] = what.kind === 'message' ? followGroups(beside, words, what.ordinal) : []
    return [{ items: follow?.items.slice(1) ?? [] }, { items: [deliver, work] }]
  }
  return (
    <AppContext.Provider value={beside}>
      <Half {...props} side="right" cursor={cursor} select={beside.intents.select} openMenu={setMenu} />
      {menu ? (
        <MenuAt {...menu} label={labels.names.right} groups={groupsOf(menu)} onClose={() => setMenu(null)} />
      ) : null}
    </AppContext.Provider>
  )
}

function Both(props: Paired): ReactNode {
  const [linked] = useState(() => new Linked())
  const cursor = useSession((session) => session.cursor)
  const side = useStore(comparing, (state) => state.side)
  const phone = useScreenSize() === 'phone'
  useSteady(props.pair, linked, cursor)
  const { playback } = useApp()
  useEffect(() => {
    playback.lookThrough(linked.lens)
    return () => playback.lookThrough(null)
  }, [playback, linked])
  useEffect(() => linked.lead(phone ? side : 'left'), [linked, phone, side])
  return (
    <div className={styles.diagrams}>
      {phone && side === 'right' ? null : <Left {...props} {...{ linked, cursor }} />}
      {phone && side === 'left' ? null : <Right {...props} {...{ linked, cursor }} />}
    </div>
  )
}

export function Diagrams(comparison: Comparison): ReactNode {
  const { pair, part, labels } = comparison
  if (pair) return <Both {...comparison} pair={pair} />
  return (
    <div className={styles.diagrams} aria-busy="true">
      <p className={styles.working}>
        {labels.say('working')}
        <progress value={part} aria-label={labels.say('working')} />
      </p>
    </div>
  )
}
