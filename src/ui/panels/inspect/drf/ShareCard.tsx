/** One framework in the DRF order: its share of each resource, the dominant one, and the division by the weight. */
import type { Usage } from '#narration/cluster/agents.ts'
import { offeredAmount } from '#narration/cluster/offered.ts'
import type { DrfOrder, HeldResource, RankedFramework, SorterNodeShare } from '#facts/drf/order.ts'
import { amountText, partOfTotalText } from '#narration/text/amounts.ts'
import type { QuotaPoint } from '#model/trace/series.ts'
import type { ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import { RoleBadge } from '../../../widgets/RoleBadge.tsx'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import { decidingShareText, type DrfWords, percent, resourceName, skipText, weightedText } from './drfText.ts'
import styles from './shareCard.module.css'
import { colorVariables } from '../../../theme/fills.ts'

export interface OrderView {
  /** Between decisions, `winner` is -1. */
  readonly order: DrfOrder
  /** The cluster's tasks and open offers. */
  readonly usage: Usage
  /** A role's quota, with amounts in thousandths. */
  readonly quotaOf: (role: string) => QuotaPoint | null
  readonly words: DrfWords
  /** A brief card has only the dominant resource, and a division only by a weight other than 1. */
  readonly isBrief: boolean
  /** Whether a brief card also has a division by 1. */
  readonly dividesByOne: boolean
  /** Whether every resource has a bar, so that the cards keep their height while the dominant one changes. */
  readonly showsAllResources: boolean
  /** The decimals of every share; by default only a small share has one. */
  readonly digits: number | undefined
}

interface CardProps {
  readonly view: OrderView
  readonly entry: RankedFramework
  /** The role's weight at the cursor with its stepper, if the user can change it here. */
  readonly weight?: { readonly value: number; readonly stepper: ReactNode } | undefined
}

/** Bars are drawn for CPUs, memory, every framework's dominant resource, and GPUs if any framework holds one. */
function shownAmounts({ entries }: DrfOrder, { amounts }: RankedFramework): readonly HeldResource[] {
  const shown = new Set(['cpus', 'mem', ...entries.map(({ dominant }) => dominant)])
  const isHeldGpu = ({ resource, held }: HeldResource): boolean => resource === 'gpus' && held > 0
  if (entries.some((entry) => entry.amounts.some(isHeldGpu))) shown.add('gpus')
  return amounts.filter(({ resource }) => shown.has(resource))
}

function quotaLines({ words, quotaOf }: OrderView, role: string): string[] {
  return (['guarantees', 'limits'] as const).flatMap((quotaKind) => {
    const quota = Object.entries(quotaOf(role)?.[quotaKind] ?? {})
    const amounts = quota.map(([resource, milli]) => amountText(words, resource, milli / 1000))
    return amounts.length === 0 ? [] : [words.t(`quota.${quotaKind}`, { role, amount: words.series(amounts) })]
  })
}

const heldText = (words: DrfWords, { resource, held, total }: HeldResource): string =>
  `${resourceName(words, resource)} ${partOfTotalText(words, resource, held, total)}`

/** `CPUs [used][offered]  33 % dominant`, with a tick at the role's guarantee and limit. */
function ResourceRow({ view, entry, amount }: CardProps & { readonly amount: HeldResource }): ReactNode {
  const { words } = view
  const { resource, held, total } = amount
  const offered = offeredAmount(view.usage, entry.framework, amount)
  const along = (value: number): string => `${Math.min(100, (100 * value) / total)}%`
  const isDominant = resource === entry.dominant
  const share = percent(words, held / total, view.digits)
  return (
    <div className={styles.resource} data-dominant={isDominant || undefined} data-tip={heldText(words, amount)}>
      <span>{resourceName(words, resource)}</span>
      <span className={styles.bar}>
        <i style={{ width: along(held - offered) }} />
        <i style={{ width: along(offered) }} data-offered />
        {(['guarantees', 'limits'] as const).map((kind) => {
          const milli = view.quotaOf(entry.role)?.[kind][resource]
          return milli === undefined ? null : <i key={kind} data-quota={kind} style={{ left: along(milli / 1000) }} />
        })}
      </span>
      <span>{isDominant ? words.t('dominant', { share }) : share}</span>
    </div>
  )
}

/** A weight belongs to a role, so it divides the role's share, which other frameworks may add to. */
function Division({
  view: { words, order, digits },
  entry,
  weight,
  role,
}: CardProps & { readonly role: SorterNodeShare }) {
  const { t } = words
  const isShared = order.entries.some((other) => other !== entry && other.sorterPath.includes(role))
  const stepper = weight?.stepper ?? <span>{words.number(role.weight)}</span>
  // Within the only role, the frameworks' own shares decide. The role's would read as theirs.
  if (isShared && order.entries.every((other) => other.sorterPath.includes(role)))
    return (
      <div className={styles.division}>
        <span>{t('roleWeight', { role: role.name })}</span>
        {stepper}
      </div>
    )
  const result = `= ${percent(words, role.share / role.weight, digits)}`
  const isOutdated = weight !== undefined && weight.value !== role.weight
  const text = isOutdated
    ? t('division.earlier', { share: weightedText(words, role, digits), weight: role.weight })
    : t('division', { share: percent(words, role.share, digits) })
  return (
    <div className={styles.division}>
      <span>{isShared ? t('roleShare', { role: role.name, share: text }) : text}</span>
      {stepper}
      {isOutdated ? null : isShared ? <span>{result}</span> : <b>{result}</b>}
    </div>
  )
}

function badgeOf({ words: { t }, order: { entries, winner } }: OrderView, entry: RankedFramework): string {
  const index = entries.indexOf(entry)
  if (winner < 0) return ''
  if (index === winner) return t('winner')
  if (entry.skipReason !== null) return ''
  const n = entries.slice(winner, index + 1).filter(({ skipReason }) => skipReason === null).length
  return n === 2 ? t('place.second') : t('place.later', { n })
}

export function ShareCard(props: CardProps): ReactNode {
  const { view, entry } = props
  const { words, order } = view
  const { framework, sorterPath, skipReason } = entry
  const color = useOwnerColor()({ framework, app: null })
  const roleIndex = sorterPath.findIndex(({ name }) => name === entry.role)
  const amounts = view.showsAllResources ? entry.amounts : shownAmounts(order, entry)
  const role = sorterPath[roleIndex] as SorterNodeShare
  const drawn = view.isBrief ? amounts.filter(({ resource }) => resource === (entry.dominant ?? 'cpus')) : amounts
  const hasOwnRoleName = entry.role !== framework && entry.role !== '*'
  const badge = badgeOf(view, entry)
  const notes = [
    ...sorterPath
      .slice(0, roleIndex)
      .map((parent) => words.t('roleShare', { role: parent.name, share: weightedText(words, parent, view.digits) })),
    ...quotaLines(view, entry.role),
  ]
  const index = order.entries.indexOf(entry)
  const facts = [
    decidingShareText(words, order, entry, view.digits),
    badge,
    ...amounts.map((amount) => heldText(words, amount)),
  ]
  return (
    <li
      className={styles.card}
      style={colorVariables(color)}
      data-share={framework}
      data-winner={index === order.winner || undefined}
      aria-label={`${index + 1}. ${frameworkName(framework)}${words.colon}${facts.filter(Boolean).join('; ')}`}
    >
      <div className={styles.head}>
        <RoleBadge icon="scheduler" color={color} />
        <b>{frameworkName(framework)}</b> {hasOwnRoleName ? <i>{words.t('role', { role: entry.role })}</i> : null}{' '}
        <span>{badge}</span>
      </div>
      {drawn.map((amount) => (
        <ResourceRow key={amount.resource} view={view} entry={entry} amount={amount} />
      ))}
      {view.isBrief && role.weight === 1 && !view.dividesByOne ? null : <Division {...props} role={role} />}
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {skipReason === null ? null : <div className={styles.skip}>{skipText(words, skipReason)}</div>}
    </li>
  )
}

export function holdsOffers(view: OrderView, entry: RankedFramework): boolean {
  return shownAmounts(view.order, entry).some((amount) => offeredAmount(view.usage, entry.framework, amount) > 0)
}
