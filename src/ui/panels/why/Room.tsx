/**
 * An agent as a block, with the blocks of its tasks and that of one more instance in its free corner: outlined if it
 * fits, hatched where it exceeds the free resources.
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { FeatureWords, Words } from '#content/locales/words.ts'
import type { Occupant } from '#derive/why/occupants.ts'
import { areaOf, type Rectangle, roomPicture, type Scale } from '#derive/why/picture.ts'
import type { AgentRoom, Misfit } from '#model/questions.ts'
import { type ReactNode, useId } from 'react'
import { useWords } from '../../widgets/context.ts'
import { agentName, frameworkName } from '../../widgets/names.ts'
import { Label } from './Label.tsx'
import { portsText, roomText } from './whyText.ts'
import styles from './rooms.module.css'

const RESOURCES: Readonly<Record<string, string>> = {
  InsufficientCpus: 'cpus',
  InsufficientMemory: 'mem',
  InsufficientDisk: 'disk',
  InsufficientGpus: 'gpus',
}

type Say = FeatureWords<typeof WHY_TEXTS.en>['t']

function missingText(words: Words, say: Say, { reason, needed = '', offered = '' }: Misfit): string {
  const resource = RESOURCES[reason]
  if (resource !== undefined) {
    const lack = Math.round((Number(needed) - Number(offered)) * 1000) / 1000
    return say('picture.missing', { amount: roomText(words, `${resource}:${lack}`) })
  }
  if (reason === 'InsufficientPorts') {
    const { port } = portsText(needed)
    return port === '' ? say('picture.ports') : say('picture.port', { port })
  }
  if (reason === 'UnfulfilledConstraint') return say('picture.constraint', { constraint: needed })
  if (reason === 'DeclinedScarceResources') return say('picture.gpus')
  if (reason === 'Region') return say('picture.region')
  return say(reason === 'UnfulfilledRole' ? 'picture.role' : 'picture.refused')
}

function namesOf(frameworks: string): string {
  return frameworks.split(', ').map(frameworkName).join(', ')
}

function rolesOf(closed: string): string {
  return [...new Set([...closed.matchAll(/\(([^)]+)\)/g)].map(([, role]) => role))].join(', ')
}

/** Reasons why an agent does not fit; an inactive agent has only that reason. */
function faults(words: Words, say: Say, { standing, misfits, closed, free }: AgentRoom): readonly string[] {
  if (standing !== 'active') return [say(`picture.${standing}`)]
  // Resources reserved for other roles are shown as reserved, not as missing.
  if (closed !== '' && free === '') return []
  return misfits.map((misfit) => missingText(words, say, misfit))
}

function Area({ at, className }: { readonly at: Rectangle; readonly className: string | undefined }): ReactNode {
  return <rect className={className} {...at} rx={2} />
}

function occupantName({ app, framework, count }: Occupant): string {
  return `${app ?? frameworkName(framework)}${count > 1 ? ` × ${count}` : ''}`
}

interface RoomProps {
  readonly name: string
  readonly room: AgentRoom
  readonly asks: string
  readonly scale: Scale
  readonly occupants: readonly Occupant[]
}

export function Room({ name, room, asks, scale, occupants }: RoomProps): ReactNode {
  const words = useWords()
  const say = useWords(WHY_TEXTS).t
  const hatch = useId()
  const shape = roomPicture(areaOf(asks), room, scale, occupants)
  const wrong = faults(words, say, room)
  const closed =
    room.closed === ''
      ? null
      : say('picture.closed', { roles: rolesOf(room.closed), amount: roomText(words, room.closed) })
  return (
    <li className={styles.room} data-standing={room.standing}>
      <svg
        width={shape.width + 2}
        height={shape.height + 2}
        viewBox={`-1 -1 ${shape.width + 2} ${shape.height + 2}`}
        aria-hidden="true"
      >
        <defs>
          <pattern id={hatch} width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <path className={styles.hatch} d="M0 0V7" />
          </pattern>
        </defs>
        <Area at={shape.hull} className={styles.hull} />
        {shape.used.map((at, n) => {
          const occupant = occupants[n]
          if (!at || !occupant) return null
          const amount = roomText(words, `cpus:${occupant.wide};mem:${occupant.high}`)
          return (
            <g key={`${occupant.framework} ${occupant.app}`}>
              <Area at={at} className={styles.used} />
              <Label at={at} lines={[occupantName(occupant), amount]} />
            </g>
          )
        })}
        <Area at={shape.free} className={styles.free} />
        {shape.closed ? <Area at={shape.closed} className={styles.closed} /> : null}
        {shape.missing.map((at) => (
          <rect key={`${at.x} ${at.y}`} className={styles.missing} {...at} rx={2} fill={`url(#${hatch})`} />
        ))}
        {shape.fits ? <Area at={shape.fits} className={styles.fits} /> : null}
        {shape.fits ? <Label at={shape.fits} lines={[name]} /> : null}
      </svg>
      <b>{agentName(words, room.agent)}</b>
      <small>{say('picture.free', { amount: roomText(words, room.free) })}</small>
      {room.heldBy === undefined ? null : <small>{say('picture.held', { framework: namesOf(room.heldBy) })}</small>}
      {closed === null ? null : <small>{closed}</small>}
      {wrong.map((text) => (
        <small key={text} className={styles.wrong}>
          {text}
        </small>
      ))}
      {wrong.length === 0 && closed === null ? <small>{say('picture.fits')}</small> : null}
    </li>
  )
}
