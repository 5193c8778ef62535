/** Teachers' own lessons, course plans and handouts. */
import { numbersIn } from '../numbers.js';

const { plural } = numbersIn('de-DE');

export default {
  myLessons: {
    title: 'Meine Lektionen',
    fromRun: 'Lektion aus diesem Lauf erstellen',
    openFile: 'Lektionsdatei öffnen',
    openFolder: 'Lektionsordner öffnen',
    severalLessons: (/** @type {string} */ names) =>
      `Es gibt mehrere Lektionen: ${names}. Zieh eine davon zusammen mit dem Ordner oder ihren Bildern hierher.`,
    imageSize: (/** @type {string} */ size, /** @type {string} */ limit) =>
      `Die Bilder dieser Lektion haben ${size}; erlaubt sind ${limit}. Verkleinere sie oder lass einige weg.`,
    imagesAlone: 'Unter diesen Dateien ist keine Lektion. Öffne Bilder zusammen mit ihrer Markdown-Datei.',
    imagesUnused: 'Diese Dateien ergänzen kein Bild. Ihre Namen müssen denen im Markdown entsprechen.',
    imagesUnsaved: 'Dieser Browser konnte die Bilder nicht speichern. Speichere die Lektion als Markdown oder HTML.',
    noNotes:
      'Dies ist die Kopie für Studierende, ohne Notizen. Öffne für deine Notizen die Datei der Lektion oder die Seite aus „Meine Kopie speichern“.',
    fullScreen: 'Klicke für das Vollbild einmal ins andere Fenster.',
    untitled: 'Lektion ohne Titel',
    editor: 'Lektion bearbeiten',
    stored: 'Änderungen bleiben in diesem Browser unter Lektionen gespeichert.',
    mayExpire:
      'Safari kann Gespeichertes nach einer Woche löschen. Mit „Als Markdown speichern“ behältst du eine Kopie.',
    unsaved: 'Der Browser konnte nicht speichern. Sichere eine Datei, bevor du gehst.',
    name: 'Titel',
    step: (/** @type {number} */ step) => `Schritt ${step}`,
    play: 'Lektion starten',
    share: 'Teilen…',
    edit: 'Bearbeiten',
    editCaptions: 'Texte bearbeiten',
    editSource: 'Markdown bearbeiten',
    delete: 'Löschen',
    confirmDelete: (/** @type {string} */ name) => `„${name}“ löschen?`,
    confirmReplace: (/** @type {string} */ name) =>
      `Deine Lektion „${name}“ durch diese Datei ersetzen? „Abbrechen“ behält beide.`,
    syntax: (/** @type {string} */ limit) =>
      `## Schritt · > Notiz · - [ ] Falsche Antwort · - [x] Richtige Antwort · Bis ${limit}`,
    exactTimes: 'Die Zeiten sind exakt, damit die Lektion deinen Lauf wiederholt. Runden kann das Ergebnis ändern.',
    captions: {
      truncated: 'Der Rest des Laufs ist zu lang für eine Lektion.',
      start: 'Der Cluster startet.',
      inject: ['Knoten # erhält ein Update.', 'Die Knoten # erhalten ein Update.'],
      kill: ['Knoten # stürzt ab.', 'Die Knoten # stürzen ab.'],
      restart: ['Knoten # startet neu.', 'Die Knoten # starten neu.'],
      partition: 'Das Netz wird partitioniert.',
      heal: 'Das Netz ist wieder verbunden.',
      repairOn: 'Anti-Entropie beginnt.',
      repairOff: 'Anti-Entropie endet.',
      set: (/** @type {string} */ name, /** @type {string} */ value) => `Wir setzen ${name} auf ${value}.`,
    },
  },
  plans: {
    title: 'Kurspläne und Arbeitsblätter',
    plan: 'Plan',
    preset: (/** @type {string} */ minutes) => `Gossip in ${minutes} Minuten`,
    all: 'Der ganze Kurs',
    untitled: 'Mein Plan',
    copy: (/** @type {string} */ name) => `${name} (Kopie)`,
    create: 'Neuer Plan',
    lesson: 'Weitere Lektion',
    add: 'Hinzufügen',
    up: 'Nach oben',
    down: 'Nach unten',
    remove: 'Entfernen',
    total: (/** @type {number} */ lessons, /** @type {number} */ minutes) =>
      `${plural(lessons, { one: '# Lektion', other: '# Lektionen' })}, etwa ${minutes} min`,
    start: 'Starten',
    print: 'Arbeitsblätter erstellen',
    preparing: (/** @type {number} */ lesson, /** @type {number} */ all) => `Lektion ${lesson} von ${all} läuft…`,
    slides: 'Folien auf dem Arbeitsblatt. Lass alle weg, die eine Antwort verraten.',
    ready: 'Arbeitsblatt und Lösungen sind druckfertig.',
    tooLarge: (/** @type {string} */ limit) => `Ein Plan fasst ${limit} eigene Lektionen. Teile ihn auf.`,
  },
  handout: {
    worksheet: 'Arbeitsblatt',
    key: 'Lösungen',
    print: 'Drucken',
    student: 'Name:',
    goal: 'Lernziel',
    observe: 'Was ist passiert, und warum?',
    next: 'Zum Ausprobieren',
  },
  lessonWarnings: {
    title: 'Hinweise zur Datei',
    count: (/** @type {number} */ count) => plural(count, { one: '# Hinweis', other: '# Hinweise' }),
    quote: 'Dieses Zitat gilt als Notiz. Mit „quotes: show“ im Dateikopf werden Zitate gezeigt.',
    showQuotes: 'Zitate zeigen',
    note: '„Note:“ beginnt eine Notiz; der Rest dieser Folie wird nicht gezeigt.',
    noteMark: (/** @type {string} */ mark) => `„${mark}“ beginnt eine Notiz; dieser Text wird nicht gezeigt.`,
    folded: 'Dieser Text ist in deiner Datei eingeklappt oder ausgeblendet und gilt daher als Notiz.',
    container: (/** @type {string} */ name) =>
      `Der Text in diesem „${name}“-Block wird gezeigt. Mit „::: notes“ bleibt er privat.`,
    notHidden: 'Das ist vielleicht als ausgeblendet markiert, wird aber gezeigt. Mit „::: notes“ bleibt es privat.',
    hiddenCell:
      'Diese Codezelle wird nicht gezeigt, und Zellen werden nie ausgeführt. Mit „echo: true“ erscheint ihr Code.',
    hiddenLines:
      'Zeilen dieses Codes, die mit „#“ oder „///“ beginnen, gelten als ausgeblendet und werden nicht gezeigt.',
    output: 'Code wird nie ausgeführt; dieser erscheint daher ohne seine Ausgabe.',
    metadata: 'Untertitel, Autoren, Kopf- und Fußzeilen werden nicht gezeigt.',
    property: 'Diese Zeile gilt als Folieneigenschaft und wird nicht gezeigt. Mit anderem Text darüber erscheint sie.',
    directive: 'Diese Direktive wird nicht unterstützt und entfällt.',
    component: 'Diese Komponente oder dieses Symbol lässt sich nicht zeigen; das Tag wurde entfernt.',
    removed: (/** @type {string} */ dialect) =>
      `Die Datei wurde als ${dialect} gelesen und dessen Markup hier entfernt. In \`Backticks\` erscheint es wörtlich.`,
    otherDialect: (/** @type {string} */ dialect) =>
      `Das erscheint wörtlich. Falls es ${dialect}-Markup ist, ergänze „dialect: ${dialect}“ im Dateikopf.`,
    unknownMarkup: 'Dieses Markup wird nicht unterstützt und erscheint wörtlich.',
    citation: 'Quellenangaben und Querverweise werden nicht aufgelöst; gezeigt wird der Schlüssel.',
    cells: 'Diese Zeile hat mehr Zellen als die Tabelle Spalten. Die überzähligen werden nicht gezeigt.',
    sparseTable: 'Diese Tabelle hat weit mehr Spalten, als ihre Zeilen füllen, und erscheint daher als Text.',
    long: 'Dieser Absatz ist zu lang oder zu komplex zum Formatieren; sein Markup erscheint wörtlich.',
    caret: 'Dieser Text gehört zur „^“-Notiz darüber und wird nicht gezeigt. Setze ihn dazu über die Notiz.',
    goal: 'Text unter dem Titel ist das Lernziel auf Arbeitsblättern. Mit einer „##“-Überschrift davor wird er gezeigt.',
    missingImage: 'Dieses Bild fehlt. Öffne die Lektion mit ihren Bildern oder ihrem Ordner.',
    remoteImage: 'Bilder werden nie aus dem Web geladen. Verwende eine lokale Kopie.',
    addImages: 'Bilder ergänzen…',
    link: 'Nur Web- und Mailadressen werden zu Links. Dieser erscheint als Text.',
    skipped: 'Dieser eingebettete Inhalt lässt sich nicht zeigen und entfällt.',
    diagram: 'Dieses Diagramm erscheint als Quelltext. Exportiere es als Bild, um es zu zeigen.',
    hidden: 'Diese Folie ist ausgeblendet und entfällt.',
    hiddenBlock: 'Diese Folie ist ausgeblendet, aber ihr gossip-Block läuft trotzdem, solange er in der Datei steht.',
    comment: 'Diesem Kommentar fehlt -->; der Rest der Folie gilt als Notiz.',
    checklist: 'Das erscheint als Checkliste. Eine Frage hat 2 bis 5 Antworten und genau ein [x].',
    lettered: 'Das erscheint als Text. Für eine Abstimmung schreib „- [ ] Falsch“ und „- [x] Richtig“.',
    noSetup: 'Diese Datei hat keinen ```gossip-Block; es wird nichts simuliert.',
    steps: (/** @type {number} */ limit) => `Eine Lektion darf bis zu ${limit} Schritte haben. Der Rest entfällt.`,
    sliderSame: (/** @type {string} */ name) => `Jeder Wert von „${name}“ scheint denselben Lauf zu ergeben.`,
    braces: 'Wörtliche Klammern gehören in `Backticks`.',
    footnote: (/** @type {string} */ label) =>
      `Dieser Fußnote fehlt der Text. Ergänze eine Zeile, die mit „[^${label}]:“ beginnt.`,
    tex: (/** @type {string} */ command) =>
      `Der LaTeX-Befehl ${command} lässt sich nicht zeigen. Schreib ihn als Text.`,
    entity: (/** @type {string} */ entity) => `Die HTML-Entität ${entity} ist unbekannt. Tippe das Zeichen selbst.`,
  },
  lessonErrors: {
    at: (/** @type {number} */ line, /** @type {string} */ message) => `Zeile ${line}: ${message}`,
    unknown: (/** @type {string} */ word) => `„${word}“ ist unbekannt.`,
    didYouMean: (/** @type {string} */ word) => `Meintest du „${word}“?`,
    choices: (/** @type {string} */ all) => `Möglich sind: ${all}.`,
    size: (/** @type {string} */ limit) => `Eine Lektion darf bis zu ${limit} haben. Teile sie auf.`,
    title: 'Beginne mit einem Titel: „# Meine Lektion“.',
    length: (/** @type {number} */ limit) => `Kürze diese Antwort auf ${limit} Zeichen.`,
    fence: 'Beginne einen Befehlsblock mit ```gossip.',
    sliderNodes: (/** @type {string} */ nodes, /** @type {number} */ node) =>
      `Die Lektion zeigt Knoten ${node}, den es bei ${nodes} Knoten nicht gibt.`,
    sliderOverridden: (/** @type {string} */ name, /** @type {number} */ line) =>
      `Zeile ${line} setzt „${name}“ neu und übergeht so den Schieberegler.`,
    unclosed: 'Schließe diesen Codeblock mit ```.',
    setup: 'Unter den Titel gehört ein ```gossip-Block, der mit „gossip 8“ beginnt.',
    notSetup: 'Hier stehen protocol, nodes, seed, topology und set. Befehle gehören in einen „##“-Schritt.',
    value: 'Gib Name und Wert an: „set fanout 2“.',
    option: 'Schreib Antworten als „- [ ] Falsch“ oder „- [x] Richtig“.',
    options: (/** @type {number} */ limit) => `Eine Frage braucht 2 bis ${limit} Antworten.`,
    correct: 'Markiere genau eine Antwort mit [x].',
    twice: (/** @type {string} */ word) => `„${word}“ geht nur einmal pro Schritt. Beginne einen neuen mit „##“.`,
    sliderStep: 'Ein Schieberegler gehört in den letzten Schritt, und der darf keine Frage sein.',
    sliderValues: (/** @type {number} */ max) =>
      `Schreib eine Einstellung und 2 bis ${max} Werte, etwa „slider loss 0% 25% 50%“.`,
    sliderStart: (/** @type {string} */ name) =>
      `Der Schieberegler beginnt beim Wert der Lektion. Setze „${name}“ im ersten Block, genau so geschrieben wie einer seiner Werte.`,
    afterUntil: 'Setze den Befehl vor „until“ oder in einen neuen Schritt.',
    views: 'Nenne eine oder zwei Ansichten: „view stage, sequence“.',
    focus: (/** @type {number} */ limit, /** @type {number} */ nodes) =>
      `Nenne bis zu ${limit} Knoten von 1 bis ${nodes}: „focus 1, 2“.`,
    duration: 'Gib die Dauer in Sekunden an: „duration 5s“.',
    usage: {
      card: 'Nenne die Knoten und bei Bedarf Zeilen: „card 2 role, epoch“.',
      timer: 'Nenne den Knoten und seinen Timer: „timer 2 suspicion“.',
      tally: 'Nenne den Knoten und was er zählt: „tally 6 votes“.',
      place: 'Gib Knoten und Prozent von links und oben an: „place 1 at 50 20“.',
    },
    nodeList: (/** @type {number} */ limit, /** @type {number} */ nodes) =>
      `Nenne bis zu ${limit} Knoten von 1 bis ${nodes}.`,
    notReported: (/** @type {string} */ what, /** @type {number} */ node) =>
      `Knoten ${node} hat in diesem Schritt kein „${what}“.`,
    several: (/** @type {number} */ count) => `${count} Fehler`,
    also: (/** @type {number[]} */ lines) => `(Auch in Zeile ${lines.join(', ')}.)`,
    escaped: 'Entferne die Backslashes vor Backticks und Klammern. Sie stammen wohl aus einem Export.',
    quotedBlock: 'Ein gossip-Block in einer Notiz oder Liste läuft nicht. Nimm ihn heraus.',
    comma: (/** @type {string} */ number) =>
      `Schreib „${number}“ mit Dezimalpunkt: Ein Komma ist in Zahlen nicht erlaubt.`,
    timed: (/** @type {string} */ word) =>
      `Schritte verwenden „until“, nicht „${word}“. Warte mit „until 1s“; setze spätere Befehle in einen neuen Schritt.`,
    setupOnly: 'Das gehört in den ersten gossip-Block. Eine Lektion hat nur einen Cluster.',
    node: (/** @type {number} */ nodes) => `Die Knoten sind von 1 bis ${nodes} nummeriert.`,
    never: (/** @type {string} */ wait, /** @type {string} */ time) =>
      `„${wait}“ tritt in 200 Runden (${time}) nicht ein.`,
    instead: {
      noUpdate: 'Diese Bedingung braucht ein Update von „inject“, und es gibt keines. „put“ zählt nicht.',
      informed: (/** @type {string} */ informed, /** @type {string} */ up) =>
        `Am Ende haben ${informed} von ${up} laufenden Knoten das neueste Update.`,
      spreading: 'Das Update wird noch gesendet.',
      noDetector: 'Dieses Protokoll hat keinen Fehlerdetektor.',
      beliefs: (
        /** @type {number} */ node,
        /** @type {number} */ alive,
        /** @type {number} */ suspect,
        /** @type {number} */ dead,
      ) => `Letzte Urteile über Knoten ${node}: ${alive} lebendig, ${suspect} verdächtig, ${dead} tot.`,
      down: (/** @type {number} */ node) => `Knoten ${node} ist ausgefallen.`,
      events: (/** @type {string} */ events) => `Stattdessen: ${events}.`,
      nothing: 'Weitere Ereignisse gab es nicht.',
    },
    timeout:
      'Die Simulation dieser Lektion dauert zu lange. Nimm weniger Schritte, weniger Knoten oder kürzere Wartezeiten.',
  },
};
