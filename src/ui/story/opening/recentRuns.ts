/** Lists the latest stored runs on the opening page. It reads only their summaries, so that it needs nothing of the lab. */
import { indexedDbStorage } from '#store/persistence/indexedDb.ts'
import { inOrderOfRecency, scenarioName } from '#store/persistence/runTitle.ts'
import type { WorkspaceSummary } from '#store/persistence/summary.ts'
import { workspaceFragment } from '#store/links/workspaceAddress.ts'
import { find } from '../controls.ts'
import { currentLang } from '../settings.ts'
import { storyWords } from '../storyWords.ts'

const MAX_RUNS = 3

function itemOf(run: WorkspaceSummary): HTMLElement {
  const words = storyWords(currentLang())
  const name = run.runTitle || scenarioName(run, words, words.say('recentRuns.untitled'))
  const text = run.isOnlyReceived ? words.say('recentRuns.received', { name }) : name
  const link = Object.assign(document.createElement('a'), {
    href: workspaceFragment(run.id),
    textContent: text,
    title: text,
  })
  Object.assign(link.dataset, { do: 'recentRun', run: run.id })
  const item = document.createElement('li')
  item.append(link)
  return item
}

/** Resolves to false if there are no summaries: the lab has yet to read data of an early release, or of a closed page. */
export async function listRecentRuns(host: HTMLElement): Promise<boolean> {
  const summaries = (await indexedDbStorage(window).list('summary/')) as readonly WorkspaceSummary[]
  // The course's row continues a lesson.
  const runs = inOrderOfRecency(summaries.filter(({ isLesson }) => !isLesson)).slice(0, MAX_RUNS)
  find(host, '[data-recent-runs] ol').replaceChildren(...runs.map(itemOf))
  find(host, '[data-recent-runs]').hidden = runs.length === 0
  return summaries.length > 0
}
