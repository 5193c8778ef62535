/** The Share dialog, and errors in links. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('en-US');
const actionCount = (/** @type {number} */ n) => plural(n, { one: '# action', other: '# actions' });
const branchCount = (/** @type {number} */ n) => plural(n, { one: '# other branch', other: '# other branches' });

export default {
  share: {
    titles: {
      run: 'Share this run',
      step: 'Share this step',
      lesson: 'Share this lesson',
      plan: 'Share this plan',
    },
    about: (/** @type {number} */ actions, /** @type {number} */ branches, /** @type {string} */ time) =>
      `Replays this run exactly, up to ${time}: settings, seed, ${actionCount(actions)}${branches ? ` and ${branchCount(branches)}` : ''}.`,
    digest: 'Digest',
    thisRun: (/** @type {string} */ digest) => `Digest: ${digest}`,
    code: 'The link as a QR code',
    address: 'Web address of this page',
    link: 'Link',
    copyLink: 'Copy link',
    copied: 'Copied',
    fromDisk: 'This link works only on this computer. If the page is also online, enter its address above.',
    tooMuch: 'This run has too many actions to share.',
    tooLong: 'This run is too large for a link. Save it as a file instead.',
    lessonTooLong: 'This is too long for a link. Save it as a file instead.',
    noImages: 'A link cannot hold this lesson’s images. To include them, save it as a file.',
    noCode: 'The link is too long for a QR code.',
    openDirectly: 'This is a copy of the page. Double-click the file to open it directly.',
    severalFiles: (/** @type {string} */ names) =>
      `Only one file can be opened at a time. Choose one of these: ${names}.`,
    triedAsGraph: 'The file is not a scenario, so it was read as an edge list.',
    longFile: (/** @type {string} */ name) => `“${name}” is too large to open as a run.`,
    shape: 'Restrict controls',
    show: 'Open as',
    shown: {
      page: 'Full page',
      present: 'Presentation',
      embed: 'Embed',
    },
    buttons: 'Buttons',
    locked: (/** @type {number} */ locked) => `Lock settings${locked ? ` (${locked})` : ''}`,
    everySetting: 'All settings',
    frame: 'Embed code',
    copyFrame: 'Copy code',
    embedIn: 'Embed in',
    targets: { site: 'Website', reveal: 'reveal.js or Quarto', marp: 'Marp' },
    fromStart: 'Play from the start',
    embedHint: (/** @type {string} */ file) =>
      `Paste the code into a slide, and keep ${file} beside the slides. No network is needed.`,
    toolHints: { reveal: 'In Quarto, list the file under “resources”.', marp: 'Export as HTML, with “marp --html”.' },
    speakerCopy: {
      steps: 'Preview. Page Up, Page Down and the arrow keys step the projected lesson.',
      skips: 'Keys in this window skip the lesson. Use the projected window, or paste a new embed code.',
      run: 'Preview only. To act on the cluster, use the projected window.',
    },
    saveFile: (/** @type {string} */ file) => `Save ${file}`,
    copyText: 'Copy text',
    blockedText: 'The site around this page may block downloads. If none started, copy the text into a file.',
    blockedImage: 'The site around this page may block downloads. If none started, right-click the image to copy it.',
    blockedFile: 'The site around this page may block downloads. If none started, open the page in its own tab.',
    saveRun: 'Save the run as a file',
    savePage: 'Save as offline HTML',
    needsBuiltPage: 'To save an offline copy, use gossip-workshop.html.',
    saveMarkdown: 'Save as Markdown',
    openFile: 'Open a file',
    replaying: (/** @type {string} */ share) => `Replaying the run: ${share}.`,
    same: 'This is an exact replay of the shared run. Press Play to continue.',
    commented: (/** @type {number} */ line) =>
      `Line ${line}: the statement after “;” is part of a comment and does not run. To run it, put it on its own line.`,
    corrected: 'This run’s result has changed since it was saved.',
    editedOrOlder: 'It was either edited, or saved before these corrections:',
    differs: (/** @type {string} */ here, /** @type {string} */ there) =>
      `This replay (${here}) differs from the shared run (${there}). It was edited, or comes from another version.`,
    figures: 'Export',
    figure: 'Figure for slides',
    step: 'This step',
    currentView: 'Current view',
    stage: 'Cluster',
    arrows: ['news for the receiver', 'routine message', 'lost message'],
    png: 'Save PNG',
    svg: 'Save SVG',
    from: 'From (seconds)',
    to: 'To (seconds)',
    video: 'Record video',
    cancelVideo: (/** @type {string} */ share) => `Cancel (${share})`,
    noVideo: 'This browser could not record the video.',
    badRange: 'Enter a start time of 0 or more, and a later end time.',
    table: 'Metrics as CSV',
    log: 'Log as text',
  },
  link: {
    noRun: 'This link is invalid: it has no version number.',
    newer: (/** @type {number} */ version, /** @type {number} */ ours) =>
      `This link uses version ${version}; this page reads version ${ours}. Open it with a newer page.`,
    noSuch: (/** @type {number} */ version) => `This link is invalid: there is no version ${version}.`,
    tooLarge: (/** @type {number} */ limit) => `This link is too large: it unpacks to more than ${count(limit)} bytes.`,
    changed: 'This link is damaged: part of it is missing or was changed. Copy the whole link again.',
    signs: 'This link is damaged: it contains invalid characters. Copy it again.',
    cutOff: 'This link is damaged: it was cut off. Copy the whole link again.',
  },
};
