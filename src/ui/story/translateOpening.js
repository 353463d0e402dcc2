// Runs before the first paint, after the opening and the lab's skeleton in index.html: removes the one that is not
// opened, and translates the opening into the user's language. The build defines TRANSLATIONS, by language tag.
document.querySelector(document.documentElement.dataset.opens === 'lab' ? '#story' : '.skeleton').remove()
const { lang } = document.documentElement
const texts = TRANSLATIONS[lang]
const featured = document.querySelector('#story .featured')
if (texts && featured) {
  Object.assign(featured, { lang, innerHTML: texts.cards })
  Object.assign(document.querySelector('#story .course'), { lang, innerHTML: texts.courseRow })
  for (const element of document.querySelectorAll('#story [data-word], #story [data-name]')) {
    const { word, name } = element.dataset
    if (name) element.setAttribute('aria-label', texts[name])
    else element.textContent = texts[word]
  }
}
