// Runs before the first paint, after the opening and the lab's skeleton in index.html: removes the one that is not
// opened, and translates the opening into the user's language. The build defines TRANSLATIONS, by language tag.
document.querySelector(document.documentElement.dataset.opens === 'lab' ? '#story' : '.skeleton').remove()
const texts = TRANSLATIONS[document.documentElement.lang]
if (texts) {
  for (const element of document.querySelectorAll('#story [data-word], #story [data-name], #story [data-at]')) {
    const { word, name, at } = element.dataset
    if (name) element.setAttribute('aria-label', texts[name])
    else element.textContent = texts[word ?? `at.${at}`] ?? texts[`at.${at}.none`]
  }
}
