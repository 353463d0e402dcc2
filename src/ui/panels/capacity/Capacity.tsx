/**
 * Capacity of the agents by framework: used parts are solid, offered ones hatched, reserved ones outlined, free ones
 * empty, stranded ones dotted.
 */
import { CAPACITY_TEXTS } from '#content/locales/features/capacity.ts'
import type { Say, Words } from '#content/locales/words.ts'
import { appWithoutRoom, type Homeless, needsOf } from '#derive/panels/room.ts'
import { agentsAt, appsAt } from '#derive/panels/seriesIndex.ts'
import { currentBranch } from '#store/session/session.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useApp, useBranch, useWords } from '../../widgets/context.ts'
import { fillOf, hueNumber, HUES } from '../../widgets/frameworks.ts'
import { useMoment } from '../../widgets/moment.ts'
import { agentName, frameworkName } from '../../widgets/names.ts'
import { type Closing, PanelHead } from '../../widgets/PanelHead.tsx'
import styles from './capacity.module.css'
import { barsOf, type Bar, type Measured } from './capacityAt.ts'

const MOST_AGENTS = 12
const MB_OF_GB = 1024

type SayCapacity = Say<(typeof CAPACITY_TEXTS)['en']>

/** Amounts of memory from 1 GB on are shown in GB. */
function amountText({ number }: Words, say: SayCapacity, resource: Measured, amount: number): string {
  if (resource !== 'mem') return number(amount, 1)
  if (amount < MB_OF_GB) return say('amountMB', { n: number(amount, 0) })
  return say('amountGB', { n: number(amount / MB_OF_GB, 1) })
}

interface SegmentProps {
  readonly className: string | undefined
  readonly part: number
  readonly tip: string
  readonly hue?: number
}

/** A segment of a bar, with a tooltip that describes it. */
function Segment({ className, part, tip, hue }: SegmentProps): ReactNode {
  const style = { flexBasis: `${part * 100}%`, ...(hue === undefined ? {} : { '--hue': `var(--framework-${hue})` }) }
  return <i className={className} style={style as CSSProperties} data-tip={tip} />
}

function Track({ bar, say }: { readonly bar: Bar; readonly say: SayCapacity }): ReactNode {
  const words = useWords()
  const frameworks = useBranch((branch) => branch.scenario.frameworks)
  const { resource, total } = bar
  const amount = (part: number): string => amountText(words, say, resource, part * total)
  return (
    <span className={styles.track} aria-hidden="true">
      {bar.used.map(({ framework, part }) => {
        const look = fillOf(hueNumber(frameworks, framework), styles.used, { flexBasis: `${part * 100}%` })
        const tip = say('used', { framework: frameworkName(framework), amount: amount(part) })
        return <i key={`u ${framework}`} {...look} data-tip={tip} />
      })}
      {bar.offered.map(({ framework, part }) => (
        <Segment
          key={`o ${framework}`}
          className={styles.offered}
          part={part}
          hue={hueNumber(frameworks, framework)}
          tip={say('offered', { framework: frameworkName(framework), amount: amount(part) })}
        />
      ))}
      {(['reserved', 'stranded'] as const).map((kind) =>
        bar[kind] > 0 ? (
          <Segment
            key={kind}
            className={styles[kind]}
            part={bar[kind]}
            tip={say(kind, { amount: amount(bar[kind]) })}
          />
        ) : null,
      )}
    </span>
  )
}

interface RowProps {
  readonly bar: Bar
  readonly say: SayCapacity
  readonly lacking: Homeless | null
}

function Row({ bar, say, lacking }: RowProps): ReactNode {
  const words = useWords()
  const { resource, total, free } = bar
  const isShort = lacking !== null && free < (lacking.need[resource] ?? 0)
  return (
    <li className={styles.row}>
      <span className={styles.resource}>{say(resource)}</span>
      <Track bar={bar} say={say} />
      <span className={styles.free} data-short={isShort || undefined}>
        {say('free', { amount: amountText(words, say, resource, free) })}
        <span className={styles.heard}>, {say('ofAll', { amount: amountText(words, say, resource, total) })}</span>
      </span>
    </li>
  )
}

interface AgentProps extends Omit<RowProps, 'bar'> {
  readonly bars: readonly Bar[]
}

function Agent({ bars, say, lacking }: AgentProps): ReactNode {
  const { intents } = useApp()
  const words = useWords()
  const { agent = '', active = false } = bars[0] ?? {}
  return (
    <li data-active={active}>
      <button type="button" className={styles.agent} onClick={() => intents.select({ kind: 'component', id: agent })}>
        {agentName(words, agent)}
      </button>
      <ul>
        {bars.map((bar) => (
          <Row key={bar.resource} bar={bar} say={say} lacking={lacking} />
        ))}
      </ul>
    </li>
  )
}

/** Colours of the frameworks, and the pattern of offered resources. A single framework needs no legend. */
function Legend({ bars }: { readonly bars: readonly Bar[] }): ReactNode {
  const { t } = useWords(CAPACITY_TEXTS)
  const frameworks = useBranch((branch) => branch.scenario.frameworks)
  const kinds = (['reserved', 'stranded'] as const).filter((kind) => bars.some((bar) => bar[kind] > 0))
  const isOffered = bars.some(({ offered }) => offered.length > 0)
  return (
    <span className={styles.legend}>
      {frameworks.length < 2
        ? null
        : frameworks.slice(0, HUES).map(({ id }) => (
            <span key={id}>
              <i {...fillOf(hueNumber(frameworks, id), styles.used)} />
              {frameworkName(id)}
            </span>
          ))}
      {isOffered ? (
        <span>
          <i
            className={styles.offered}
            style={{ '--hue': frameworks.length < 2 ? 'var(--framework-1)' : 'var(--text-3)' } as CSSProperties}
          />
          {t('capacity.offered')}
        </span>
      ) : null}
      {kinds.map((kind) => (
        <span key={kind}>
          <i className={styles[kind]} />
          {t(`capacity.${kind}`)}
        </span>
      ))}
    </span>
  )
}

function needText(words: Words, say: SayCapacity, { need }: Homeless): string {
  const { t } = words
  const joined = words.lang === 'zh' ? words.series : words.list
  const parts = [
    (need['cpus'] ?? 0) > 0 ? t('amount.cpus', { count: need['cpus'] ?? 0 }) : '',
    (need['mem'] ?? 0) > 0 ? amountText(words, say, 'mem', need['mem'] ?? 0) : '',
    (need['gpus'] ?? 0) > 0 ? t('amount.gpus', { count: need['gpus'] ?? 0 }) : '',
  ]
  return joined(parts.filter((part) => part !== ''))
}

export function Capacity({ closes = false }: Closing): ReactNode {
  const { store } = useApp()
  const words = useWords(CAPACITY_TEXTS)
  const { t } = words
  const say = useWords(CAPACITY_TEXTS).t
  const moment = useMoment()
  useBranch((branch) => branch.revision)
  const { trace, scenario } = currentBranch(store.getState())
  const at = Math.min(moment.ordinal, trace.count - 1)
  const lacking = appWithoutRoom(trace, at)
  // If the panel's head already reports that no agent has room, the bars do not repeat it.
  const needs = lacking ? [] : needsOf(appsAt(trace, at))
  const place = new Map(scenario.agents.map(({ id }, i) => [id, i]))
  const agents = agentsAt(trace, at, MOST_AGENTS)
    .toSorted((a, b) => (place.get(a.agent) ?? 0) - (place.get(b.agent) ?? 0))
    .map((agent) => barsOf(agent, needs))
  const more = scenario.agents.length - MOST_AGENTS
  return (
    <section className={styles.capacity} aria-label={t('capacity.title')}>
      <PanelHead panel="capacity" title={t('capacity.title')} closes={closes}>
        {lacking ? <p>{say('noRoom', { what: needText(words, say, lacking), app: lacking.app })}</p> : null}
        <Legend bars={agents.flat()} />
      </PanelHead>
      {agents.length === 0 ? <p className={styles.empty}>{t('capacity.none')}</p> : null}
      <ul className={styles.agents}>
        {agents.map((bars) => (
          <Agent key={bars[0]?.agent} bars={bars} say={say} lacking={lacking} />
        ))}
      </ul>
      {more > 0 && agents.length > 0 ? <p className={styles.empty}>{t('capacity.more', { count: more })}</p> : null}
    </section>
  )
}
