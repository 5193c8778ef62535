/** The Share dialog, and errors in links. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('de-DE');
const actionCount = (/** @type {number} */ n) => plural(n, { one: '# Aktion', other: '# Aktionen' });
const branchCount = (/** @type {number} */ n) => plural(n, { one: '# weiterer Zweig', other: '# weitere Zweige' });

export default {
  share: {
    titles: {
      run: 'Diesen Lauf teilen',
      step: 'Diesen Schritt teilen',
      lesson: 'Diese Lektion teilen',
      plan: 'Diesen Plan teilen',
    },
    about: (/** @type {number} */ actions, /** @type {number} */ branches, /** @type {string} */ time) =>
      `Wiederholt diesen Lauf exakt bis ${time}: Einstellungen, Startwert, ${actionCount(actions)}${branches ? ` und ${branchCount(branches)}` : ''}.`,
    digest: 'Prüfsumme',
    thisRun: (/** @type {string} */ digest) => `Prüfsumme: ${digest}`,
    code: 'Der Link als QR-Code',
    address: 'Webadresse dieser Seite',
    link: 'Link',
    copyLink: 'Link kopieren',
    copied: 'Kopiert',
    fromDisk: 'Dieser Link funktioniert nur auf diesem Rechner. Ist die Seite auch online, gib oben ihre Adresse ein.',
    tooMuch: 'Dieser Lauf hat zu viele Aktionen zum Teilen.',
    tooLong: 'Dieser Lauf ist zu groß für einen Link. Speichere ihn als Datei.',
    lessonTooLong: 'Das ist zu lang für einen Link. Speichere es als Datei.',
    noImages: 'Ein Link kann die Bilder dieser Lektion nicht enthalten. Speichere sie dafür als Datei.',
    noCode: 'Der Link ist zu lang für einen QR-Code.',
    openDirectly: 'Das ist eine Kopie der Seite. Öffne die Datei direkt mit einem Doppelklick.',
    severalFiles: (/** @type {string} */ names) =>
      `Es lässt sich nur eine Datei auf einmal öffnen. Wähle eine davon: ${names}.`,
    triedAsGraph: 'Die Datei ist kein Szenario und wurde daher als Kantenliste gelesen.',
    graphOrConfiguration: (/** @type {string} */ name) => `Ist „${name}“ eine Konfiguration oder eine Kantenliste?`,
    asConfiguration: 'In „Mein Cluster“ öffnen',
    asGraph: 'Als Kantenliste öffnen',
    longFile: (/** @type {string} */ name) => `„${name}“ ist zu groß für einen Lauf.`,
    shape: 'Bedienung einschränken',
    show: 'Öffnen als',
    shown: {
      page: 'Ganze Seite',
      present: 'Präsentation',
      embed: 'Einbetten',
    },
    buttons: 'Schaltflächen',
    locked: (/** @type {number} */ locked) => `Einstellungen sperren${locked ? ` (${locked})` : ''}`,
    everySetting: 'Alle Einstellungen',
    frame: 'Code zum Einbetten',
    copyFrame: 'Code kopieren',
    embedIn: 'Einbetten in',
    targets: { site: 'Website', reveal: 'reveal.js oder Quarto', marp: 'Marp' },
    fromStart: 'Von Anfang an abspielen',
    embedHint: (/** @type {string} */ file) =>
      `Füge den Code in eine Folie ein und lege ${file} neben die Folien. Es geht ohne Netz.`,
    toolHints: {
      reveal: 'Nenne die Datei in Quarto unter „resources“.',
      marp: 'Exportiere mit „marp --html“ als HTML.',
    },
    speakerCopy: {
      steps: 'Vorschau. Bild auf, Bild ab und die Pfeiltasten steuern die projizierte Lektion.',
      skips:
        'Tasten in diesem Fenster überspringen die Lektion. Nutze das projizierte Fenster oder füge neuen Code zum Einbetten ein.',
      run: 'Nur Vorschau. Den Cluster steuerst du im projizierten Fenster.',
    },
    saveFile: (/** @type {string} */ file) => `${file} speichern`,
    copyText: 'Text kopieren',
    blockedText: 'Die umgebende Website blockiert vielleicht Downloads. Kopiere den Text dann in eine Datei.',
    blockedImage: 'Die umgebende Website blockiert vielleicht Downloads. Kopiere das Bild dann per Rechtsklick.',
    blockedFile: 'Die umgebende Website blockiert vielleicht Downloads. Öffne die Seite dann in einem eigenen Tab.',
    saveRun: 'Lauf als Datei speichern',
    savePage: 'Als Offline-HTML speichern',
    needsBuiltPage: 'Eine Offline-Kopie speicherst du in gossip-workshop.html.',
    saveMarkdown: 'Als Markdown speichern',
    openFile: 'Datei öffnen',
    replaying: (/** @type {string} */ share) => `Der Lauf wird wiederholt: ${share}.`,
    same: 'Der geteilte Lauf wurde exakt wiederholt. Mit Abspielen geht es weiter.',
    commented: (/** @type {number} */ line) =>
      `Zeile ${line}: Die Anweisung nach „;“ gehört zum Kommentar und wird nicht ausgeführt. Setze sie dafür in eine eigene Zeile.`,
    corrected: 'Das Ergebnis dieses Laufs hat sich seit dem Speichern geändert.',
    editedOrOlder: 'Er wurde entweder bearbeitet oder vor diesen Korrekturen gespeichert:',
    differs: (/** @type {string} */ here, /** @type {string} */ there) =>
      `Die Wiederholung (${here}) weicht vom geteilten Lauf (${there}) ab. Er wurde bearbeitet oder stammt aus einer anderen Version.`,
    figure: 'Abbildung für Folien',
    step: 'Dieser Schritt',
    currentView: 'Aktuelle Ansicht',
    stage: 'Cluster',
    arrows: ['neu für den Empfänger', 'Routinenachricht', 'verlorene Nachricht'],
    png: 'PNG speichern',
    svg: 'SVG speichern',
    from: 'Von (Sekunden)',
    to: 'Bis (Sekunden)',
    video: 'Video aufnehmen',
    cancelVideo: (/** @type {string} */ share) => `Abbrechen (${share})`,
    noVideo: 'Dieser Browser konnte das Video nicht aufnehmen.',
    badRange: 'Gib eine Startzeit ab 0 und eine spätere Endzeit ein.',
    table: 'Messwerte als CSV',
    log: 'Protokoll als Text',
  },
  link: {
    noRun: 'Dieser Link ist ungültig: Die Versionsnummer fehlt.',
    newer: (/** @type {number} */ version, /** @type {number} */ ours) =>
      `Dieser Link hat Version ${version}; diese Seite liest Version ${ours}. Öffne ihn mit einer neueren Seite.`,
    noSuch: (/** @type {number} */ version) => `Dieser Link ist ungültig: Es gibt keine Version ${version}.`,
    tooLarge: (/** @type {number} */ limit) => `Dieser Link ist zu groß: Er enthält mehr als ${count(limit)} Bytes.`,
    changed: 'Dieser Link ist beschädigt: Ein Teil fehlt oder wurde geändert. Kopiere ihn noch einmal.',
    signs: 'Dieser Link ist beschädigt: Er enthält ungültige Zeichen. Kopiere ihn noch einmal.',
    cutOff: 'Dieser Link ist abgeschnitten. Kopiere ihn noch einmal.',
  },
};
