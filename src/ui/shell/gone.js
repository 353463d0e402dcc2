// If files of the page cannot be loaded, shows a card with the reason and a reload button: a new version has replaced the
// files, there is no network, or the browser is too old. Needs no other file of the page. Inlined by the build, which adds
// its hash to the content policy. A missing file causes an `error` event of the script, or `vite:preloadError` for lazy parts.
const WORDS = {
  en: {
    fresh: 'A new version is available. Reload to continue at the same moment.',
    away: 'There is no network, and this part of the page is not loaded yet. Reload when the network is back: your moment stays.',
    file: 'Browsers do not run this page from a file. Serve its folder, for instance with: npx mesoscope',
    slow: 'This page takes unusually long to load. Reload it, or wait on.',
    old: 'This browser is too old for the page, and parts of it will not work. It needs Chrome or Edge 114, Firefox 125 or Safari 17, or newer.',
    reload: 'Reload',
  },
  zh: {
    fresh: '有新版本：请重新加载。当前时刻会保留。',
    away: '没有网络，页面的这一部分尚未加载。网络恢复后请重新加载：当前时刻会保留。',
    file: '浏览器不能从文件运行此页面。请用服务器提供它所在的文件夹，例如：npx mesoscope',
    slow: '页面加载时间过长。请重新加载，或继续等待。',
    old: '此浏览器版本过低，页面的部分功能无法使用。请使用 Chrome 或 Edge 114、Firefox 125、Safari 17 或更新版本。',
    reload: '重新加载',
  },
}
const SLOW_MS = 20000
const words = () => WORDS[document.documentElement.lang.startsWith('zh') ? 'zh' : 'en']
const isServed = () =>
  fetch(location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
    () => true,
    () => false,
  )
let card = null
const say = (key) => {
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
  card.lastChild.hidden = key === 'file' || key === 'old'
}
const tell = async () => say(location.protocol === 'file:' ? 'file' : (await isServed()) ? 'fresh' : 'away')
// Without a server, a reload works only if a service worker has the page; otherwise the browser would show its error
// page.
const reload = async () => {
  if (navigator.serviceWorker?.controller || (await isServed())) location.reload()
  else say('away')
}
addEventListener('vite:preloadError', () => void tell())
addEventListener('error', ({ target }) => target instanceof HTMLScriptElement && void tell(), true)
// Popovers are the newest browser feature that the page needs.
const isOld = !('popover' in HTMLElement.prototype)
if (isOld) addEventListener('DOMContentLoaded', () => say('old'))
setTimeout(() => {
  if (window.mesoscope || card) return
  say('slow')
  const waiting = setInterval(() => {
    if (!window.mesoscope) return
    clearInterval(waiting)
    card.remove()
  }, 500)
}, SLOW_MS)
