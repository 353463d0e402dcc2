/**
 * Handles buttons, keys and browser history on the landing page, a guided tour of one task launch (the story).
 * Its phases are `opening` (the start screen), `told` (message `n` is explained) and `end` (the whole launch is shown).
 * An input either sends an event to the story (see `player.ts`), or leaves for the full simulator (the lab).
 */
import { LANGUAGES, nextLang } from '#content/locales/languages.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { copyPending, copyText } from '#store/session/clipboard.ts'
import { savePendingDrop } from '#store/links/pendingFiles.ts'
import { isStoryAddress, parseStoryAddress } from '#store/links/storyAddress.ts'
import { writeStoryAddress } from '#store/links/storyHistory.ts'
import { embeddedLink, HAS_SHAREABLE_ADDRESS } from '#store/standalone.ts'
import { hasSingleKeys, saveSetting, toggleTheme } from './settings.ts'
import { focusMainContent } from '../widgets/focusRecovery.ts'
import { LAB_LINKS, NOW_YOU_DECIDE, WAITING_APP } from './labLinks.ts'
import { courseResult, lessonOfLink, nextOfCourse } from './opening/course.ts'
import { scrollToGallery, writeCards } from './opening/gallery.ts'
import { offerRecentRuns } from './opening/resume.ts'
import type { StoryEvent, StoryState } from './player.ts'
import type { StoryPage } from './storyPage.ts'

/** `handover` tells the lab what to show. */
type OpenLab = (handover: LabHandover) => unknown

const COPIED_LABEL_MS = 2000
/** The playground is the lab's cluster in which users run their own apps. */
const OPEN_PLAYGROUND: LabHandover = { builtInId: 'playground' }
const OPEN_APP_FORM: LabHandover = { ...OPEN_PLAYGROUND, opensForm: true }
const OPEN_LESSON_LIST: LabHandover = { ...OPEN_PLAYGROUND, dialog: { name: 'learn', about: null } }

/** The lab's keyboard shortcuts, with their commands. Here they open the lab, which then runs the command. */
const LAB_KEYS: Readonly<Record<string, string>> = { n: 'submit', '?': 'help', '/': 'search' }

const SKIP_TO_END: StoryEvent = { do: 'whole' }
const BACK_TO_OPENING: StoryEvent = { do: 'leave' }
const STORY_KEYS: Readonly<Record<string, StoryEvent>> = {
  ArrowRight: { do: 'next' },
  PageDown: { do: 'next' },
  ' ': { do: 'next' },
  Enter: { do: 'next' },
  ArrowLeft: { do: 'back' },
  PageUp: { do: 'back' },
  Home: { do: 'go', n: 1 },
  End: SKIP_TO_END,
  '0': SKIP_TO_END,
}

/** Call this after the address is written, because the title names the current history entry. */
function writeTabTitle({ state, words }: StoryPage): void {
  document.title = state.phase === 'opening' ? 'Mesoscope' : `${words.say('title')} · Mesoscope`
}

/** Sends an event to the story, then updates the URL and moves the focus to the new phase's screen. */
function dispatch(story: StoryPage, event: StoryEvent): void {
  const before = story.state
  story.send(event)
  const { state } = story
  const addressPart = { opening: '', told: String(state.n), end: 'end' }[state.phase]
  // The whole tour shares one history entry, so that the browser's Back button returns to the start screen.
  const addsHistoryEntry = before.phase === 'opening'
  if (state.phase !== before.phase || state.n !== before.n) writeStoryAddress(addressPart, addsHistoryEntry)
  if (state.phase === before.phase) return
  writeTabTitle(story)
  focusMainContent()
}

/** Copies a link to the story's scenario. If the clipboard is not available, the lab's share dialog opens instead. */
async function share(button: HTMLElement, story: StoryPage, openLab: OpenLab): Promise<void> {
  const isCopied = HAS_SHAREABLE_ADDRESS && (await copyText(new URL('#/s/first-app', location.href).href))
  if (!isCopied) return void openLab({ dialog: { name: 'share', about: null } })
  button.textContent = story.words.say('shared')
  setTimeout(() => (button.textContent = story.words.say('share')), COPIED_LABEL_MS)
}

/** If the clipboard is not available, Learn opens instead, which has the same button. */
async function copyCourseResult(button: HTMLElement, story: StoryPage, openLab: OpenLab): Promise<void> {
  if (!(await copyPending(courseResult()))) return void openLab(OPEN_LESSON_LIST)
  button.textContent = story.words.say('course.copied')
  setTimeout(() => (button.textContent = story.words.say('course.copy')), COPIED_LABEL_MS)
}

/** The click handlers, by the `data-do` attribute of their buttons. */
function buttonHandlers(story: StoryPage, openLab: OpenLab): Readonly<Record<string, (button: HTMLElement) => void>> {
  const dispatching = (event: StoryEvent) => () => dispatch(story, event)
  return {
    follow: dispatching({ do: 'next' }), // Starts the tour.
    next: dispatching({ do: 'next' }),
    back: dispatching({ do: 'back' }),
    more: dispatching({ do: 'more' }), // Toggles the longer explanation.
    whole: dispatching(SKIP_TO_END),
    again: dispatching({ do: 'go', n: 1 }),
    play: () => dispatch(story, { do: story.state.isPlaying ? 'pause' : 'play' }),
    loop: () => story.scene.toggle(),
    examples: () => {
      writeStoryAddress('examples', /* isNewEntry */ false)
      void scrollToGallery(story.host)
    },
    // A card. The story itself tells the first app.
    scenario: ({ dataset: { scenario: builtInId = '' } }) =>
      builtInId === 'first-app' ? dispatch(story, { do: 'next' }) : openLab({ builtInId }),
    lesson: (link) => openLab(lessonOfLink(link)),
    course: () => openLab(nextOfCourse(story.host) ?? OPEN_LESSON_LIST),
    courseResult: (button) => void copyCourseResult(button, story, openLab),
    waiting: () => openLab(WAITING_APP),
    lab: () => openLab(story.state.phase === 'told' ? story.currentHandover() : OPEN_PLAYGROUND),
    submit: () => openLab(OPEN_APP_FORM),
    latestRun: () => openLab({ resumes: 'latestRun' }),
    recentRun: ({ dataset: { run: workspace = '' } }) => openLab({ workspace }),
    liveCluster: () => openLab({ resumes: 'liveCluster' }),
    learn: () => openLab(OPEN_LESSON_LIST),
    share: (button) => void share(button, story, openLab),
    theme: toggleTheme,
    language: () => {
      const lang = nextLang(story.words.lang)
      document.documentElement.lang = LANGUAGES[lang].tag
      saveSetting({ lang })
      story.setLang(lang)
      writeTabTitle(story)
      void writeCards(story.host)
      void offerRecentRuns(story.host)
    },
    // The cards (doors) on the last screen, each of which opens a variation of the launch.
    ...Object.fromEntries(LAB_LINKS.map(({ id, leadsTo }) => [`door.${id}`, () => openLab(leadsTo())])),
  }
}

/** Shows what the URL names. Returns false if the URL does not belong to the story. */
export function showAddressedPage(story: StoryPage, openLab: OpenLab): boolean {
  const address = parseStoryAddress(location.hash)
  if ((location.hash || embeddedLink()) && !isStoryAddress(location.hash)) return false
  if (address.is === 'submit') openLab(OPEN_APP_FORM)
  else if (address.is === 'learn') openLab(OPEN_LESSON_LIST)
  else if (address.is === 'waiting') openLab(WAITING_APP)
  else if (address.is === 'decide') openLab(NOW_YOU_DECIDE)
  else if (address.is === 'end') story.send(SKIP_TO_END)
  else if (address.is === 'step') story.send({ do: 'go', n: address.n })
  else story.send(BACK_TO_OPENING)
  if (address.is === 'examples') void scrollToGallery(story.host)
  writeTabTitle(story)
  return true
}

/** Whether a key press is not meant for `LAB_KEYS` or `STORY_KEYS`. */
function isLeftToBrowser({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  // The user can turn off shortcuts that are a single printable character.
  const isTurnedOff = /^\S$/.test(key) && !hasSingleKeys()
  const activatesControl = (key === 'Enter' || key === ' ') && (target as Element).closest?.('button, a, summary')
  return ctrlKey || metaKey || altKey || isTurnedOff || Boolean(activatesControl)
}

/** Whether a key scrolls the opening page, or chooses a size there. */
function isForOpeningPage({ key, target }: KeyboardEvent): boolean {
  return target instanceof HTMLInputElement || [' ', 'PageDown', 'PageUp', 'Home', 'End'].includes(key)
}

function storyEventOf({ phase, isCardExpanded }: StoryState, event: KeyboardEvent): StoryEvent | undefined {
  if (event.key === 'Escape' && isCardExpanded) return { do: 'more' }
  return phase === 'opening' && isForOpeningPage(event) ? undefined : STORY_KEYS[event.key]
}

/** Adds listeners for buttons and keys; returns a function that removes them. */
export function addStoryListeners(story: StoryPage, openLab: OpenLab): () => void {
  const { host } = story
  const handlers = buttonHandlers(story, openLab)
  const listening = new AbortController()
  const { signal } = listening
  story.onTimer = (event) => dispatch(story, event)
  const onClick = (event: MouseEvent): void => {
    const button = (event.target as Element).closest<HTMLElement>('[data-do], [data-scenario]')
    const handler = handlers[button?.dataset['do'] ?? 'scenario']
    // A click with Ctrl, ⌘ or Shift opens the link in a new tab or window, so it is left to the browser.
    if (!button || !handler || event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    handler(button)
  }
  const onKey = (event: KeyboardEvent): void => {
    const opensPalette = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k'
    if (!opensPalette && isLeftToBrowser(event)) return
    const command = opensPalette ? 'palette' : LAB_KEYS[event.key]
    const storyEvent = storyEventOf(story.state, event)
    if (command) openLab({ ...story.currentHandover(), command })
    else if (storyEvent) dispatch(story, storyEvent)
    else return
    event.preventDefault()
  }
  // What the user drops or pastes is saved for the lab, which opens it.
  const onDropOrPaste = (event: DragEvent | ClipboardEvent): void => {
    event.preventDefault()
    if (savePendingDrop('dataTransfer' in event ? event.dataTransfer : event.clipboardData)) openLab({})
  }
  host.addEventListener('click', onClick, { signal })
  document.addEventListener('dragover', (event) => event.preventDefault(), { signal })
  document.addEventListener('drop', onDropOrPaste, { signal })
  document.addEventListener('paste', onDropOrPaste, { signal })
  document.addEventListener('keydown', onKey, { signal })
  // A URL outside the story belongs to the lab, which a reload starts.
  window.addEventListener('popstate', () => showAddressedPage(story, openLab) || location.reload(), { signal })
  window.addEventListener('resize', () => story.render(), { signal })
  return () => listening.abort()
}
