import { watchUpdates } from '#store/persistence/updates.ts'
import { HAS_SERVICE_WORKER } from '#store/standalone.ts'
import { element } from './controls.ts'
import { currentLang } from './settings.ts'
import { storyWords } from './storyWords.ts'

function offerUpdate(activate: () => void): void {
  const button = element('button', 'button main', storyWords(currentLang()).say('useNewVersion'))
  button.dataset['word'] = 'useNewVersion'
  button.addEventListener('click', activate)
  // Once the lab has replaced the story, it shows its own notice.
  document.querySelector('#story .update')?.replaceChildren(button)
}

/** Loads the lab's files while the user is in the story, so that the lab opens quickly. */
export function prefetchLab(): void {
  if (!HAS_SERVICE_WORKER) return
  // Plain http, as in a classroom, allows no service worker. `early.js` knows the files of the demo.
  if (!('serviceWorker' in navigator)) return void document.dispatchEvent(new Event('prefetchdemo'))
  // The service worker stores the whole page, which also makes it available offline.
  navigator.serviceWorker
    .register('./sw.js', { scope: './' })
    .then((registration) => watchUpdates(registration, navigator.serviceWorker, offerUpdate))
    .catch(() => undefined)
}
