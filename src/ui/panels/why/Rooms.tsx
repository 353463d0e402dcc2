/** Shows one more instance of an app to scale, and how it fits on each agent. */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Occupant } from '#derive/why/occupants.ts'
import { areaOf, scaleOf } from '#derive/why/picture.ts'
import type { AgentRoom } from '#model/questions.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useWords } from '../../widgets/context.ts'
import { useMedia } from '../../widgets/media.ts'
import { hasRoomFor, Label } from './Label.tsx'
import { Room } from './Room.tsx'
import { roomText } from './whyText.ts'
import styles from './rooms.module.css'

/** Size of the largest agent, px. */
const SMALL = { wide: 152, high: 112 }
const LARGE = { wide: 208, high: 296 }
/** Number of agents that fit side by side at the large size. */
const FEW_ROOMS = 3
const MOST_ROOMS = 6

interface RoomsProps {
  readonly name: string
  /** Resources of one instance, in the text format of Mesos. */
  readonly asks: string
  readonly agents: readonly AgentRoom[]
  /** Tasks on each agent; without them the picture stays small, as in a form. */
  readonly occupants?: ReadonlyMap<string, readonly Occupant[]>
}

export function Rooms({ name, asks, agents, occupants }: RoomsProps): ReactNode {
  const words = useWords()
  const say = useWords(WHY_TEXTS).t
  const isWide = useMedia('(min-width: 1200px)')
  if (asks === '' || agents.length === 0) return null
  const shown = agents.slice(0, MOST_ROOMS)
  const size = isWide && occupants && shown.length <= FEW_ROOMS ? LARGE : SMALL
  const area = areaOf(asks)
  const scale = scaleOf(area, shown, size)
  const whole = { x: 1, y: 1, width: Math.max(area.wide * scale.wide, 4), height: Math.max(area.high * scale.high, 4) }
  const lines = [name, roomText(words, asks)]
  const isInside = hasRoomFor(whole, lines)
  return (
    <section className={styles.picture} aria-label={say('picture')}>
      <div className={styles.app}>
        <svg width={whole.width + 2} height={whole.height + 2} aria-hidden="true">
          <rect className={styles.whole} {...whole} rx={2} />
          {isInside ? <Label at={whole} lines={lines} /> : null}
        </svg>
        <p>
          <span className={isInside ? 'unseen' : styles.beside}>
            <b>{name}</b>
            <small>{lines[1]}</small>
          </span>
          <small>
            {say('picture')}
            {agents.length > shown.length
              ? words.gap + say('picture.more', { count: agents.length - shown.length })
              : ''}
          </small>
        </p>
      </div>
      <ul className={styles.rooms} style={{ '--room': `${size.wide + 4}px` } as CSSProperties}>
        {shown.map((room) => (
          <Room
            key={room.agent}
            name={name}
            room={room}
            asks={asks}
            scale={scale}
            occupants={occupants?.get(room.agent) ?? []}
          />
        ))}
      </ul>
    </section>
  )
}
