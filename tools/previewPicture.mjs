// Adds a picture to the preview card that chat programs show for a link. Open Graph needs its absolute address, so a
// build has it only if MESOSCOPE_URL says where the page will be hosted.

/** One of the manual's pictures. */
const PICTURE = 'docs/pictures/result.png'

/** @param {string | undefined} pageUrl */
export function previewPicture(pageUrl = process.env.MESOSCOPE_URL) {
  if (pageUrl && !(/^https?:\/\//.test(pageUrl) && URL.canParse(pageUrl)))
    throw new Error(`MESOSCOPE_URL: '${pageUrl}' is not a web address such as https://example.org/mesoscope/`)
  const folder = pageUrl?.replace(/(?:\/index\.html|\/)?$/, '/')
  const tags = pageUrl
    ? [
        { property: 'og:image', content: new URL(PICTURE, folder).href },
        { name: 'twitter:card', content: 'summary_large_image' },
      ]
    : []
  return {
    name: 'preview-picture',
    transformIndexHtml: () => tags.map((attrs) => ({ tag: 'meta', attrs, injectTo: 'head' })),
  }
}
