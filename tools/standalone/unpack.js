// The first script of the standalone page: unpacks the payload and starts it, or says why it cannot. The build defines
// MESSAGES, each as HTML in all languages. src/store/standalone.ts reads `mesoscopeFile`.
const { dataset } = document.documentElement
const element = (tag, properties) => Object.assign(document.createElement(tag), properties)
const blobUrl = (text, type) => URL.createObjectURL(new Blob([text], { type: `${type};charset=utf-8` }))
const file = {
  get link() {
    return document.querySelector('meta[name=mesoscope-link]')?.content ?? ''
  },
}
const fail = (key) => {
  const message = element('div', { id: 'file-message', role: 'alert', innerHTML: MESSAGES[key] })
  delete dataset.opens
  document.body.replaceChildren(message)
  throw new Error(message.firstChild.textContent)
}
// gzip's checksum reveals a payload that is truncated or altered.
const unpack = async (payload) => {
  const binary = atob(payload)
  const bytes = new Uint8Array(binary.length)
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i)
  return new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).text()
}
// As on the served page, the lab's styles do not apply to the story.
const addLabStyles = (textContent) => {
  const style = element('style', { textContent })
  const addInLab = () => dataset.opens === 'lab' && document.head.append(style)
  new MutationObserver(addInLab).observe(document.documentElement, { attributeFilter: ['data-opens'] })
  addInLab()
}
const start = async () => {
  await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve))
  if (!window.DecompressionStream) fail('old')
  const payloadElement = document.getElementById('payload') ?? fail('truncated')
  const payload = payloadElement.textContent
  payloadElement.remove()
  const unpacked = await unpack(payload).catch(() => fail('truncated'))
  const [before, after, script, styles, licenses] = unpacked.split('\0')
  // A copy is never made from the DOM, which shows the user's work.
  file.template = () => before + payload + after
  file.scriptUrl = blobUrl(script, 'text/javascript')
  file.licensesUrl = blobUrl(licenses, 'text/plain')
  document.querySelector('a[rel~=license]')?.setAttribute('href', file.licensesUrl)
  addLabStyles(styles)
  document.head.appendChild(element('script', { textContent: script })).remove()
  await (file.started ?? fail('blocked'))
  // src/start.ts has replaced this promise with its own.
  return window.mesoscope.ready
}
window.mesoscopeFile = file
window.mesoscope = { ready: start() }
