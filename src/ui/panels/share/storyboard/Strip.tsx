/**
 * The storyboard as a strip below the diagram, with its frames in order and buttons to add the current moment or all
 * twelve steps.
 */
import { STORYBOARD_TEXTS } from '#content/locales/features/storyboard.ts'
import { LONGEST_CAPTION } from '#store/persistence/workspace.ts'
import { currentBranch, type SavedFrame } from '#store/session/session.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Button, CommandButton, IconButton, useChord } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { inLight, type Picture, pictureOfDiagram } from '../../../pictures/picture.ts'
import { captionOf, stepCaption } from './captions.ts'
import { type Frame, imageUrl, movedFrame, withCaption, withFrame, withoutFrame } from './frames.ts'
import { type KeptPicture, packed, pictureIn } from './keptPictures.ts'
import { SaveMenu } from './SaveMenu.tsx'
import { StepPictures, stepRecords } from './StepPictures.tsx'
import styles from './storyboard.module.css'
import { type Change, useBoard } from './useBoard.ts'

/** Height of the empty area below the now rule that a picture keeps, px. */
const BELOW_NOW_PX = 80

/** Image URL of a stored picture; empty until it is decompressed. */
function usePictureUrl({ z, width, height }: KeptPicture): string {
  const [url, setUrl] = useState('')
  useEffect(() => {
    let wanted = true
    void pictureIn({ z, width, height }).then((picture) => wanted && setUrl(picture ? imageUrl(picture) : ''))
    return () => {
      wanted = false
    }
  }, [z, width, height])
  return url
}

interface FrameProps {
  readonly frames: readonly SavedFrame[]
  readonly frame: SavedFrame
  readonly n: number
  readonly change: Change
  /**
   * Moves the focus to a button of the n-th picture: the one that moves the picture in a direction, or with null the
   * picture itself.
   */
  readonly focusOn: (n: number, by: 1 | -1 | null) => void
}

function FrameItem({ frames, frame, n, change, focusOn }: FrameProps): ReactNode {
  const { intents } = useApp()
  const say = useWords(STORYBOARD_TEXTS).t
  const url = usePictureUrl(frame)
  const { caption, ordinal, at } = frame
  const place = { n: n + 1 }
  const goTo = (): void => {
    intents.setPlaying(false)
    intents.seek({ ordinal, at }, true)
  }
  const move = (by: 1 | -1): void => {
    change(movedFrame(frames, n, by))
    focusOn(n + by, by)
  }
  const remove = (): void => {
    change(withoutFrame(frames, n))
    focusOn(Math.min(n, frames.length - 2), null)
  }
  return (
    <li className={styles.frame}>
      <button type="button" className={styles.picture} aria-label={say('goTo', place)} onClick={goTo}>
        {url === '' ? null : <img src={url} alt="" />}
        <b aria-hidden="true">{n + 1}</b>
      </button>
      <span className={styles.changes}>
        <IconButton
          icon="left"
          label={say('earlier', place)}
          disabled={n === 0}
          data-by={-1}
          onClick={() => move(-1)}
        />
        <IconButton
          icon="right"
          label={say('later', place)}
          disabled={n === frames.length - 1}
          data-by={1}
          onClick={() => move(1)}
        />
        <IconButton icon="trash" label={say('remove', place)} onClick={remove} />
      </span>
      <textarea
        aria-label={say('caption', place)}
        value={caption}
        rows={2}
        maxLength={LONGEST_CAPTION}
        onChange={(event) => change(withCaption(frames, n, event.target.value))}
      />
    </li>
  )
}

/**
 * Returns a function that adds the diagram at the cursor as a frame. Also runs if a key requested that before the strip
 * was open.
 */
function useAdding(): () => void {
  const { store, panels, intents } = useApp()
  const words = useWords()
  const isWanted = useOpenPanels((s) => s.storyboard.adds)
  const add = (): void => {
    const picture = inLight(() => pictureOfDiagram({ belowNow: BELOW_NOW_PX }))
    if (!picture) return
    const branch = currentBranch(store.getState())
    const { cursor } = store.getState()
    const { ordinal } = cursor
    const frame = { picture, caption: captionOf(words, branch, cursor), ordinal, at: Math.floor(cursor.at) }
    void packed(frame).then((kept) => intents.setFrames(withFrame(currentBranch(store.getState()).frames ?? [], kept)))
  }
  const told = useRef(add)
  useEffect(() => {
    told.current = add
  })
  useEffect(() => {
    if (!isWanted) return
    panels.setState({ storyboard: { open: true, adds: false } })
    // The diagram gets its new height in the next frame and is drawn in the one after.
    requestAnimationFrame(() => requestAnimationFrame(() => told.current()))
  }, [isWanted, panels])
  return add
}

/** Draws the pictures of the twelve steps in a hidden diagram. */
function useSteps(change: Change): { readonly draw: () => void; readonly count: number; readonly drawer: ReactNode } {
  const { store } = useApp()
  const words = useWords()
  const trace = useBranch((branch) => branch.trace)
  const scenario = useBranch((branch) => branch.scenario)
  const count = useBranch((branch) => (branch.revision, stepRecords(branch.trace).length))
  const [records, setRecords] = useState<readonly number[] | null>(null)
  const done = async (pictures: readonly (Picture | null)[]): Promise<void> => {
    const frames = (records ?? []).flatMap((ordinal, n) => {
      const picture = pictures[n]
      const caption = stepCaption(words, trace, ordinal)
      return picture ? [{ picture, caption, ordinal, at: trace.at[ordinal] as number }] : []
    })
    setRecords(null)
    const before = currentBranch(store.getState()).frames ?? []
    const isNew = (frame: Frame): boolean => before.every(({ ordinal }) => ordinal !== frame.ordinal)
    const kept = await Promise.all(frames.filter(isNew).map(packed))
    change(kept.reduce<readonly SavedFrame[]>(withFrame, before))
  }
  const drawer = records ? (
    <StepPictures trace={trace} scenario={scenario} records={records} onDone={(pictures) => void done(pictures)} />
  ) : null
  return { draw: () => setRecords(stepRecords(trace)), count, drawer }
}

function Head({ frames, change }: { readonly frames: readonly SavedFrame[]; readonly change: Change }): ReactNode {
  const say = useWords(STORYBOARD_TEXTS).t
  const { draw, count, drawer } = useSteps(change)
  return (
    <div className={styles.head}>
      <h2>{say('title')}</h2>
      <output>{say('count', { count: frames.length })}</output>
      <Button disabled={count === 0 || drawer !== null} onClick={draw}>
        {count === 12 || count === 0 ? say('allSteps') : say('someSteps', { count })}
      </Button>
      {frames.length > 0 ? (
        <>
          <CommandButton id="presentMoments" look="outline">
            {say('present')}
          </CommandButton>
          <CommandButton id="handout" look="outline">
            {say('handout')}
          </CommandButton>
          <SaveMenu frames={frames} onClear={() => change([])} />
        </>
      ) : null}
      <CommandButton id="storyboard" icon="cross" />
      {drawer}
    </div>
  )
}

/** Restores the focus after a picture was moved or removed, together with its focused button. */
function focusIn(strip: HTMLElement | null, n: number, by: 1 | -1 | null): void {
  requestAnimationFrame(() => {
    const frame = strip?.querySelectorAll('li')[n]
    const wanted = frame?.querySelector<HTMLElement>(`[data-by="${by}"]:enabled`) ?? frame?.querySelector('button')
    const target = wanted ?? strip?.querySelector<HTMLElement>('[data-add]')
    target?.focus()
  })
}

export function StoryboardStrip(): ReactNode {
  const say = useWords(STORYBOARD_TEXTS).t
  const [frames, change] = useBoard()
  const add = useAdding()
  const chord = useChord('addMoment')
  const strip = useRef<HTMLElement>(null)
  const list = useRef<HTMLOListElement>(null)
  const count = frames.length
  const before = useRef(count)
  useEffect(() => {
    const { current } = list
    if (count > before.current) current?.scrollTo({ left: current.scrollWidth })
    before.current = count
  }, [count])
  return (
    <section ref={strip} className={styles.strip} aria-label={say('title')}>
      <Head frames={frames} change={change} />
      <div className={styles.row}>
        <ol ref={list} className={styles.frames} aria-label={say('list')}>
          {frames.map((frame, n) => (
            <FrameItem
              key={`${frame.ordinal} ${n}`}
              frames={frames}
              frame={frame}
              n={n}
              change={change}
              focusOn={(to, by) => focusIn(strip.current, to, by)}
            />
          ))}
        </ol>
        <button
          type="button"
          className={styles.add}
          data-add=""
          data-tip={say('addTip')}
          data-chord={chord}
          onClick={add}
        >
          <Icon name="plus" />
          {say('add')}
        </button>
        {count === 0 ? <p className={styles.note}>{say('note')}</p> : null}
      </div>
    </section>
  )
}
