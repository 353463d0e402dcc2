/** The card that is shown if files of the page cannot be loaded. The build writes these texts into the page. */
export default {
  fresh: 'A new version is available. Reload to continue at the same moment.',
  away: 'There is no network, and this part of the page is not loaded yet. Reload when the network is back: your moment stays.',
  file: 'Browsers do not run this page from a file. Open mesoscope.html instead, or serve the folder, for instance with: npx mesoscope',
  blocked:
    'This Mesoscope file needs JavaScript, which is blocked here. On a computer, download the file and open it in a browser. On an iPhone or iPad, ask the sender for a link to a hosted copy.',
  truncated:
    'This Mesoscope file is incomplete or damaged. Download it again, or ask the sender for a new copy. To make a copy, use Share › Save as a web page, not the browser’s Save command.',
  slow: 'This page takes unusually long to load. Reload it, or wait on.',
  old: 'This browser is too old for the page, and parts of it will not work. It needs Chrome or Edge 117, Firefox 125 or Safari 17, or newer.',
  reload: 'Reload',
} as const
