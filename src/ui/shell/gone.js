// If files of the page cannot be loaded, shows a card with the reason and a reload button: a new version has replaced the
// files, there is no network, or the browser is too old. Needs no other file of the page. Inlined by the build, which adds
// its hash to the content policy. A missing file causes an `error` event of the script, or `vite:preloadError` for lazy parts.
// The build defines WORDS: the texts of locales/<lang>/loadErrors.ts by language tag.
const SLOW_MS = 20000
const words = () => WORDS[document.documentElement.lang] ?? WORDS.en
const isServed = () =>
  fetch(location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
    () => true,
    () => false,
  )
let card = null
const showCard = (key) => {
  if (!card?.isConnected) {
    card = Object.assign(document.createElement('div'), { id: 'gone' })
    card.setAttribute('role', 'alert')
    const button = document.createElement('button')
    button.type = 'button'
    button.addEventListener('click', reload)
    card.append(document.createElement('p'), button)
    document.body.append(card)
  }
  card.firstChild.textContent = words()[key]
  card.lastChild.textContent = words().reload
  card.lastChild.hidden = ['file', 'blocked', 'old'].includes(key)
}
const showLoadError = async () => {
  // The standalone page loads no files, so a viewer must have blocked its worker.
  if (window.mesoscopeFile) showCard('blocked')
  else showCard(location.protocol === 'file:' ? 'file' : (await isServed()) ? 'fresh' : 'away')
}
// Without a server, a reload works only if a service worker has the page; otherwise the browser would show its error
// page.
const reload = async () => {
  if (navigator.serviceWorker?.controller || (await isServed())) location.reload()
  else showCard('away')
}
addEventListener('vite:preloadError', () => void showLoadError())
addEventListener('error', ({ target }) => target instanceof HTMLScriptElement && void showLoadError(), true)
// Popovers and subgrids are the newest browser features that the page needs.
const isOld = !('popover' in HTMLElement.prototype) || !CSS.supports('grid-template-rows', 'subgrid')
if (isOld) addEventListener('DOMContentLoaded', () => showCard('old'))
setTimeout(() => {
  if (window.mesoscope || card) return
  showCard('slow')
  const waiting = setInterval(() => {
    if (!window.mesoscope) return
    clearInterval(waiting)
    card.remove()
  }, 500)
}, SLOW_MS)
