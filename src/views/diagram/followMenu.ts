/**
 * Builds the Follow menu, which filters the sequence diagram by one instance or app. It lists those that are launched
 * in a section, the range of trace records on screen. An owner is an app, or a whole framework if `app` is null.
 */
import { once } from '#base/once.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { frameworkName, shortTaskId } from '#narration/text/names.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import type { Follow } from '#facts/settings/view.ts'
import { followedOwner } from './followFilter.ts'
import { knownInstances } from '#facts/records/instances.ts'
import type { RowWords } from './labels.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import type { Section } from './sections.ts'
import type { FollowChoice } from './types.ts'

/** Maximum number of instances, and of apps, in the menu. Others can be followed from a row's menu. */
const MAX_CHOICES = 20

/** `choices` is a function, so that the list is built only on demand. The section begins where its `chapter` does. */
export function followMenuOf(words: RowWords, trace: TraceStore, section: Section) {
  const { chapter, end, follow } = section
  const shownOwner = followedOwner(trace, follow) ?? chapter.owner
  const instances = once(() => knownInstances(trace).launchedIn(chapter.firstOrdinal, end, { owner: shownOwner }))
  const choiceOf = (value: Follow): FollowChoice => {
    if (value.kind === 'all') return { value, label: words.t('follow.all') }
    if (value.kind === 'app') return { value, label: value.owner.app ?? frameworkName(value.owner.framework) }
    const id = toInstanceId(value.id)
    const name = shortTaskId(id)
    // BCS numbers its instances itself, and gives one a new id with each launch: `INDEX.NAME.….TIME`.
    if (/^\d+\..*\.\d{19}$/.test(id)) {
      const launch =
        instances()
          .filter((one) => shortTaskId(one.id) === name)
          .findIndex((one) => one.id === id) + 1
      return { value, label: launch > 1 ? `${name} #${launch}` : name }
    }
    // Labelled by its position, counted from 1, or by its id if it was not launched in this section.
    const n = instances().findIndex((instance) => instance.id === id) + 1
    return { value, label: n > 0 ? words.t('follow.instance', { n, count: instances().length }) : name }
  }
  const choices = (): readonly FollowChoice[] => {
    const owners = knownInstances(trace)
      .launchedIn(chapter.firstOrdinal, end)
      .map(({ owner }) => owner)
    if (chapter.owner) owners.unshift(chapter.owner)
    const distinctOwners = [...new Map(owners.map((owner) => [ownerKey(owner), owner])).values()]
    const listedInstances = instances().slice(0, MAX_CHOICES)
    return [
      ...listedInstances.map(({ id }) => choiceOf({ kind: 'instance', id })),
      ...distinctOwners.slice(0, MAX_CHOICES).map((owner) => choiceOf({ kind: 'app', owner })),
      choiceOf({ kind: 'all' }),
    ]
  }
  return { current: choiceOf(follow), choices }
}
