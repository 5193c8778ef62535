/** The text around the lessons: menu, player, figures and speaker's view. */
import { numbersIn } from '../numbers.js';

const { count, decimal, plural } = numbersIn('de-DE');

export default {
  course: {
    title: 'Lektionen',
    done: (/** @type {number} */ done, /** @type {number} */ all) =>
      `${count(done)} von ${count(all)} ${all === 1 ? 'Lektion' : 'Lektionen'} geschafft`,
    minutes: (/** @type {number} */ minutes) => `${count(minutes)} min`,
    finished: 'geschafft',
    continue: (/** @type {string} */ name) => `Weiter: ${name}`,
    resume: (/** @type {string} */ name, /** @type {number} */ step) => `Weiter: ${name}, Schritt ${count(step)}`,
    begin: (/** @type {string} */ name) => `Los: ${name}`,
    groups: {
      four: 'Grundlagen',
      speed: 'Tempo und Kosten',
      use: 'Anwendungen',
      wrong: 'Fehlerfälle',
      systems: 'Echte Systeme',
      further: 'Vertiefung: Redis',
    },
    forget: 'Von vorn anfangen',
    confirmForget: 'Deinen Fortschritt samt geschafften Lektionen und Tipps löschen?',
    unknown: (/** @type {string} */ id) =>
      `Es gibt keine Lektion „${id}“. Alle, die es gibt, stehen oben unter „Lektionen“.`,
  },
  review: {
    title: 'Rückblick',
    hint: 'Öffne eine Lektion und versuch dich an der Frage, bevor du die Antwort aufklappst.',
    missed: 'Falsch vorhergesagt',
    others: 'Weitere abgeschlossene Lektionen',
    finished: 'Abgeschlossene Lektionen',
    prediction: 'Dein Tipp',
    answer: 'Antwort',
    replay: 'Lektion wiederholen',
  },

  lesson: {
    step: (/** @type {number} */ step, /** @type {number} */ steps) => `Schritt ${count(step)} von ${count(steps)}`,
    oneRun: '(Ein\u00a0Lauf.)',
    medians: (/** @type {number} */ runs) => `(Median aus ${runs} Läufen; einer ist zu sehen.)`,
    preparing: 'Einen Moment …',
    previous: 'Zurück',
    next: 'Weiter',
    nextLesson: 'Nächste Lektion',
    allDone: 'Alle Lektionen',
    write: 'Schreib den Knoten selbst',
    leave: 'Verlassen',
    playOn: 'Jetzt du',
    return: 'Zurück zur Lektion',
    strayed: 'Jetzt bist du allein unterwegs. Die Lektion wartet.',
    held: 'Wähl erst eine Antwort und leg dich fest.',
    clusterSize: 'Knoten',
    lock: 'Festlegen',
    incorrect: 'Falsch:',
    answer: 'Antwort:',
    originalAnswer: 'Antwort für den ursprünglichen Lauf:',
    correct: 'Richtig:',
    seeWhy: 'Zur Erklärung',
    mispredicted: (/** @type {string} */ guess, /** @type {string} */ answer) =>
      `Dein Tipp war „${guess}“, richtig ist aber „${answer}“.`,
    showAnswer: 'Antwort',
    hideAnswer: 'Verbergen',
    challenge: 'Aufgabe: Schreib es selbst in Python',
    summary: 'Zusammenfassung',
    steps: 'Schritte',
    why: 'Warum',
    takeaway: 'Merksatz',
    legend: 'Legende',
    terms: (/** @type {number} */ terms) => plural(terms, { one: 'Fachbegriff', other: 'Fachbegriffe' }),
    gestures: { click: ['Klicke auf', 'Tippe auf'], openCard: ['Klicke mit rechts auf', 'Drücke lange auf'] },
    tryNext: (/** @type {string} */ next) => `Jetzt du: ${next}`,
    done: (/** @type {string} */ task) => `✓ Geschafft: ${task}`,
    reached: '✓ Ziel erreicht.',
    round: (/** @type {number} */ round) => `Runde ${count(round)}`,
    between: (/** @type {number} */ from, /** @type {number} */ to) =>
      from === to ? `${decimal(to, 1, 0)} Runden` : `${decimal(from, 1, 0)} bis ${decimal(to, 1, 0)} Runden`,
  },

  speaker: {
    title: 'Ansicht zum Vortragen',
    blocked:
      'Der Browser hat das zweite Fenster verhindert. Erlaube Pop-ups für diese Seite und versuch es noch einmal.',
    now: 'Auf dem Projektor',
    next: 'Als Nächstes',
    notes: 'Notizen',
    answer: 'Antwort',
    end: 'Ende der Lektion',
    nextLesson: (/** @type {string} */ name) => `Nächste Lektion: ${name}`,
    endOfPlan: 'Das ist der letzte Schritt. „Zurück“ führt zum vorigen.',
    blank: 'Das Bild ist ausgeblendet. Jede Taste holt es zurück.',
    inWhatIf: '„Was wäre…“ ist offen. Bild auf wählt, Bild ab ändert oder drückt. Esc schließt.',
    options: 'Antworten',
    guess: (/** @type {string} */ guess) => `Die Klasse hat gewählt: ${guess}`,
    choose: 'Bild auf wählt eine Antwort, Bild ab legt sie fest. Zweimal Bild ab überspringt die Frage.',
    goBack: 'Zurück? Bild ab bestätigt, Bild auf wählt wieder Antwort A.',
    noLesson: 'Öffne eine Lektion, dann stehen hier ihre Notizen.',
  },

  figures: {
    informed: 'Informierte Knoten',
    columns: (/** @type {readonly number[]} */ counts) =>
      `Informierte Knoten nach jeder Runde: ${counts.map(count).join(', ')}`,
    duplicates: (/** @type {number} */ n) => plural(n, { one: '# Duplikat', other: '# Duplikate' }),
    unreached: (/** @type {number} */ n) => plural(n, { one: '# Knoten nie erreicht', other: '# Knoten nie erreicht' }),
    shard: 'Shard',
    zone: (/** @type {number} */ zone) => `Zone ${zone}`,
    roles: {
      master: 'Master',
      replica: 'Replikat',
      promoted: 'befördert',
      crashed: 'abgestürzt',
      down: 'Shard ausgefallen',
      dark: 'kein Strom',
    },
    serves: 'Aktiv?',
    no: 'nein',
    rejecting: (/** @type {number} */ nodes) => `${count(nodes)} laufende Knoten lehnen alle Anfragen ab`,
    shardsUp: (/** @type {number} */ up, /** @type {number} */ all) =>
      `${count(up)} von ${count(all)} Shards haben einen Master`,
  },
};
