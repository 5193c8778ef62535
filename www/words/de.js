/** Alles, was die Seite sagt, auf Deutsch: für eine Klasse, in der Du-Form. Dieselben Namen wie in en.js. */
import course from './de/course.js';
import models from './de/models.js';
import engine from './de/engine.js';
import mine from './de/cluster.js';
import clusterEngine from './de/cluster-engine.js';
import glossary from './de/glossary.js';
import reports from './de/reports.js';
import { grading, program } from './de/program.js';
import views from './de/views.js';
import workbench from './de/workbench.js';
import lessons from './de/lessons.js';
import { sequence, traceActions, traceEngine, why } from './de/trace.js';
import { numbersIn } from './numbers.js';
import { badges, eventList, nodeMenu } from './de/stage.js';
import localEngine from './de/local-engine.js';

const { count, decimal, list, plural, seconds } = numbersIn('de-DE');

const SECOND_US = 1_000_000;

const SPELLED = ['keine', 'einer', 'zwei', 'drei', 'vier', 'fünf', 'sechs', 'sieben', 'acht', 'neun', 'zehn'];
/** @param {number} number */
const spelled = (number) => SPELLED[number] ?? count(number);
/** Am Satzanfang. @param {string} text */
const upper = (text) => text.charAt(0).toUpperCase() + text.slice(1);
/** @param {number} number */
const nodes = (number) => plural(number, { one: '# Knoten', other: '# Knoten' });
/** „Knoten 3“, „Knoten 2 und 3“, „5 Knoten“. @param {readonly number[]} ids */
const named = (ids) => (ids.length > 2 ? nodes(ids.length) : `Knoten ${list([...ids])}`);
/** @param {readonly unknown[]} these @param {string} one @param {string} several */
const by = (these, one, several) => (these.length === 1 ? one : several);

export default {
  name: 'Deutsch',
  locale: 'de-DE',

  glossary,
  sequence,
  why,
  views,
  ...workbench,

  nodes,
  named,
  node: (/** @type {number} */ id) => `Knoten ${id}`,
  rounds: (/** @type {number} */ number) => `${decimal(number, 1, 0)} ${number === 1 ? 'Runde' : 'Runden'}`,

  news: ['Pizza', 'Sushi', 'Curry', 'Suppe', 'Döner', 'Salat'],
  values: {
    pizza: 'Pizza', sushi: 'Sushi', oak: 'Eichenweg', elm: 'Ulmenweg', lake: 'Seeweg',
    pasta: 'Pasta', tacos: 'Tacos', curry: 'Curry', ramen: 'Ramen', paella: 'Paella',
  },

  ...course,

  top: {
    title: 'Gossip Workshop',
    lessons: 'Lektionen',
    present: 'Vorführen',
    share: 'Teilen',
    more: 'Mehr',
    workbench: 'Werkbank',
    language: 'Sprache',
  },

  actions: {
    ...traceActions,
    glossary: ['Glossar', 'Fachbegriffe nachschlagen'],
    play: ['Abspielen', 'abspielen oder anhalten'],
    pause: ['Pause', 'abspielen oder anhalten'],
    step: ['Schritt', 'ein Ereignis vor; bei vielen Knoten eine Runde'],
    back: ['Zurück', 'ein Ereignis zurück'],
    start: ['Zum Anfang', 'an den Anfang des Laufs'],
    end: ['Zum Ende', 'so weit der Lauf schon zu sehen war'],
    inject: ['Eingeben', 'dem gewählten Knoten etwas Neues sagen, sonst dem ersten lebenden'],
    nodeMenu: ['Knotenmenü', 'Das Menü des gewählten Knotens öffnen; auch per Rechtsklick oder langem Drücken'],
    pauseNode: ['Knoten anhalten', 'Den gewählten Knoten anhalten, wie bei einer langen Garbage Collection'],
    resumeNode: ['Knoten fortsetzen', 'Einen angehaltenen Knoten fortsetzen'],
    kill: ['Ausschalten', 'die gewählten Knoten ausschalten, sonst einen zufälligen'],
    killTenth: ['10 % ausschalten', 'ein Zehntel der Knoten ausschalten, zufällig gewählt'],
    restart: ['Neustart', 'die gewählten Knoten neu starten, sonst einen zufälligen'],
    leave: ['Gehen lassen', 'die gewählten Knoten verabschieden sich und halten an'],
    join: ['Dazuholen', 'die gewählten Knoten kommen durch einen lebenden dazu'],
    partition: ['Trennen', 'die gewählten Knoten von den anderen trennen, sonst Hälfte von Hälfte; noch einmal: verbinden'],
    oneWay: ['Einseitig', 'die anderen hören die gewählten Knoten nicht mehr'],
    antiEntropy: ['Anti-Entropie', 'zufällige Paare gleichen sich ab, immer wieder'],
    color: ['Farben zeigen', 'was die Farben zeigen'],
    arrange: ['Anordnen', 'wie die Knoten stehen'],
    eyes: ['Augen', 'der Cluster, wie ihn der gewählte Knoten sieht'],
    follow: ['Verfolgen', 'der Neuigkeit bis zum gewählten Knoten folgen'],
    message: ['Nachricht', 'einer Nachricht folgen; noch einmal: der nächsten'],
    mark: ['Auswählen', 'den Knoten im Fokus zur Auswahl nehmen'],
    closer: ['Näher', 'näher heran'],
    farther: ['Weiter weg', 'weiter weg'],
    overview: ['Alle Knoten', 'alle Knoten zeigen'],
    select: ['Mehrere wählen', 'ein Rechteck um sie ziehen'],
    cut: ['Schneiden', 'eine Linie ziehen: Knoten auf den beiden Seiten reden nicht mehr miteinander'],
    oneWayCut: ['Einseitig schneiden', 'von einem Knoten oder einer Zone zu einer anderen ziehen'],
    letGo: ['Loslassen', 'keiner Nachricht folgen'],
    newRun: ['Neuer Lauf', 'mit diesen Einstellungen neu anfangen'],
    theme: ['Hell/Dunkel', 'hell oder dunkel'],
    presenter: ['Vorführen', 'große Schrift für den Beamer'],
    speaker: ['Ansicht zum Vortragen', 'Notizen und Antworten in einem zweiten Fenster'],
    workbench: ['Werkbank', 'alle Einstellungen, Kosten und das Logbuch'],
    program: ['Knoten schreiben', 'den Knoten selbst schreiben, in zwanzig Zeilen Python'],
    lessons: ['Lektionen', 'alle Lektionen'],
    compare: ['Vergleichen', 'zwei Läufe nebeneinander'],
    cluster: ['Mein Cluster', 'Einstellungen einfügen, Antwort bekommen'],
    lab: ['Labor', 'viele Läufe auf einmal: Was ändert eine Einstellung?'],
    share: ['Teilen', 'Link, QR-Code, Dateien'],
    larger: ['Größere Schrift', 'größere Schrift'],
    smaller: ['Kleinere Schrift', 'kleinere Schrift'],
    playOn: ['Weiterspielen', 'mit diesem Lauf weitermachen'],
    repairLesson: ['Warum das geht', 'eine Lektion darüber'],
    fifty: ['50 Knoten', 'dieselbe Neuigkeit unter fünfzig'],
    thousands: ['10.000 Knoten', 'dieselbe Neuigkeit unter zehntausend'],
    help: ['Hilfe', 'Tasten und Erklärungen'],
    cancel: ['Abbrechen', 'nichts auswählen'],
    forward: ['Weiter', 'Fernbedienung: weiter durch die Geschichte oder eine Lektion, sonst abspielen und anhalten'],
    backward: ['Zurück', 'Fernbedienung: zurück'],
    live: ['Zurück ins Jetzt', 'die echten Knoten sehen, wie sie sind'],
    gather: ['Code der Klasse', 'der Code für Handys, und wer da ist'],
    simulateClass: ['Klasse simulieren', 'dreißig Knoten ohne Handys'],
    sort: ['Nach Hören sortieren', 'wer es zuerst gehört hat in der Mitte, wer zuletzt am Rand; noch einmal: zurück ins Raster'],
  },

  story: {
    allDead: (/** @type {number} */ all) => `Alle ${spelled(all)} sind tot. Ein Klick startet einen neu.`,
    nothingYet: () => 'Ein Knoten erfährt vom Essen. Wie erfahren es die anderen?',
    lostWith: (/** @type {readonly number[]} */ dead, /** @type {string} */ value) =>
      dead.length === 1 ? `Nur ${named(dead)} wusste es, und er ist tot.` : `Kein Lebender sagt noch ${value}.`,
    onItsWay: () => 'Unterwegs.',
    spreading: () => 'Wer es gehört hat, sagt es einem anderen, zufällig gewählt.',
    willItHear: (/** @type {readonly number[]} */ dead, /** @type {number} */ missed) =>
      `${named(dead)} ${by(dead, 'ist', 'sind')} tot. Hört es Knoten ${missed} trotzdem?`,
    willItHearTheNews: (/** @type {readonly number[]} */ dead, /** @type {number} */ missed) =>
      `Neues Essen, und ${named(dead)} ${by(dead, 'ist', 'sind')} tot. Hört es Knoten ${missed}?`,
    whoSaysTheOld: (/** @type {string} */ old) => `Es gibt etwas anderes. Wer sagt noch ${old}?`,
    changeIt: (/** @type {readonly number[]} */ dead) => `${named(dead)} ${by(dead, 'ist', 'sind')} tot. Jetzt gibt es etwas anderes.`,
    alone: (/** @type {number} */ node) => `Nur Knoten ${node} lebt noch. Ein Klick startet einen anderen neu.`,
    onlyTheDead: (/** @type {readonly number[]} */ dead) => `Nur ${named(dead)} ${by(dead, 'hat', 'haben')} es nicht gehört.`,
    restartIt: (/** @type {number} */ node) => `Keiner sagt es mehr weiter. Klick auf Knoten ${node}: Neustart.`,
    willCompare: (/** @type {readonly number[]} */ missed) => `${named(missed)} ${by(missed, 'hat', 'haben')} es nicht gehört. Der Abgleich kommt noch.`,
    neverHeard: (/** @type {readonly number[]} */ missed) => `${named(missed)} ${by(missed, 'hat', 'haben')} es nie gehört, und keiner sagt es mehr.`,
    saysTheOld: (/** @type {readonly number[]} */ missed, /** @type {string} */ old) =>
      `${named(missed)} ${by(missed, 'sagt', 'sagen')} noch ${old}, und niemand berichtigt ${by(missed, 'ihn', 'sie')}.`,
    killIt: (/** @type {number} */ all, /** @type {string} */ value, /** @type {number} */ node) =>
      `Alle ${spelled(all)} sagen ${value}. Ein Klick schaltet Knoten ${node} aus.`,
    allSay: (/** @type {number} */ all, /** @type {string} */ value) => `Alle ${spelled(all)} sagen ${value}.`,
    newer: (/** @type {string} */ value, /** @type {string} */ old) => `${value} ist neuer als ${old} und gilt.`,
    backAmongTellers: (/** @type {number} */ node) => `Knoten ${node} ist zurück, und die anderen erzählen noch.`,
    toldAfterAll: (/** @type {number} */ node) => `Knoten ${node} hat es doch noch gehört.`,
    repaired: (/** @type {number} */ node, /** @type {number} */ other) => `Repariert: Knoten ${node} hat sich mit Knoten ${other} abgeglichen.`,
    noDifference: (/** @type {number} */ node, /** @type {number} */ other) => `Knoten ${node} und ${other} haben sich abgeglichen: kein Unterschied.`,
  },

  cluster: {
    allDead: 'Alle Knoten sind tot. Starte einen neu.',
    first: { 'push-sum': 'Jeder Knoten hat eine Zahl abgelesen. Wie finden alle den Durchschnitt?' },
    heard: (/** @type {number} */ node, /** @type {number} */ from) => `Knoten ${node} hat es von Knoten ${from} gehört.`,
    inject: 'Drück auf Eingeben: Ein Knoten erfährt etwas Neues. Wie lange, bis es alle wissen?',
    splitInject: 'Der Cluster ist getrennt. Drück auf Eingeben: Wie weit kommt die Neuigkeit?',
    splitDoubt: 'Der Cluster ist getrennt. Wen hält jede Seite für tot?',
    killOne: 'Schalte einen Knoten mit einem Klick aus. Wer merkt es zuerst?',
    tryOrKill: (/** @type {string} */ deed) => `Drück „${deed}“, oder schalte einen Knoten mit einem Klick aus.`,
    allKnow: (/** @type {number} */ all) => `Alle ${spelled(all)} wissen es. Schalte einen Knoten mit einem Klick aus und gib Neues ein.`,
    allThereKnow: (/** @type {number} */ all) => `Alle ${spelled(all)}, die da sind, wissen es. Hol einen dazu: Wie erfährt er es?`,
    livingKnow: (/** @type {number} */ all) => (all === 1 ? 'Der einzige lebende Knoten weiß es. Starte einen neu: Wie holt er auf?' : `Alle ${spelled(all)} lebenden Knoten wissen es. Starte einen neu: Wie holt er auf?`),
    stopped: (/** @type {number} */ unaware) => `Keiner sagt es mehr weiter, und ${nodes(unaware)} ${unaware === 1 ? 'hat' : 'haben'} es nie gehört. Anti-Entropie würde das reparieren.`,
    spreading: (/** @type {number} */ telling, /** @type {number} */ unaware) =>
      `${nodes(telling)} ${telling === 1 ? 'sagt' : 'sagen'} es weiter, ${count(unaware)} ${unaware === 1 ? 'hat' : 'haben'} es noch nicht gehört.`,
    allSay: (/** @type {number} */ all, /** @type {string} */ value) => `Alle ${spelled(all)} sagen ${value}.`,
    livingSay: (/** @type {number} */ all, /** @type {string} */ value) => (all === 1 ? `Der einzige lebende Knoten sagt ${value}.` : `Alle ${spelled(all)} lebenden Knoten sagen ${value}.`),
    neverHeard: (/** @type {number} */ number) => `${nodes(number)} ${number === 1 ? 'hat' : 'haben'} es nie gehört, und keiner sagt es mehr.`,
    zoneCutOff: (/** @type {string} */ zone) => `${zone} ist abgeschnitten, und keiner dort hat es gehört.`,
    rule: (/** @type {number} */ all, /** @type {number} */ fanout) => `${nodes(all)}, dieselbe Regel: ${fanout === 1 ? 'einem anderen' : `${spelled(fanout)} anderen`} weitersagen, zufällig.`,
    began: (/** @type {number} */ all, /** @type {number} */ us) => `${nodes(all)}. Mit einem fing es an, vor ${us < 10 * SECOND_US ? decimal(us / SECOND_US, 1) : count(us / SECOND_US)} Sekunden.`,
  },

  watching: {
    whoNotices: (/** @type {number} */ node) => `Knoten ${node} ist tot. Wer merkt es zuerst?`,
    suspects: (/** @type {number} */ who, /** @type {number} */ node) => `Knoten ${who} bekommt keine Antwort von Knoten ${node} und verdächtigt ihn.`,
    tellsOthers: (/** @type {number} */ who, /** @type {number} */ node) => `Knoten ${who} hält Knoten ${node} für tot und sagt es den anderen.`,
    givesUp: (/** @type {number} */ who, /** @type {number} */ node) => `Knoten ${who} hält Knoten ${node} für tot. Die anderen merken es selbst.`,
    allKnow: (/** @type {number} */ all, /** @type {number} */ node, /** @type {number} */ us) => `Alle ${spelled(all)} wissen, dass Knoten ${node} tot ist, ${seconds(us)} nach dem Absturz.`,
    wrongly: (/** @type {number} */ who, /** @type {number} */ node) => `Knoten ${who} verdächtigt Knoten ${node}, und das zu Unrecht.`,
  },

  ring: {
    killOne: (/** @type {number} */ owners) => `${upper(spelled(owners))} Knoten haben alle Schlüssel. Schalte einen aus: Wer übernimmt?`,
    takesOver: (/** @type {number} */ node, /** @type {number} */ from, /** @type {string} */ part, /** @type {number} */ votes, /** @type {number} */ of) => `Knoten ${node} übernimmt ${part && `${part} `}von Knoten ${from}, mit ${votes} von ${of} Stimmen.`,
    answers: (/** @type {number} */ node) => `Knoten ${node} hat den Schlüssel und antwortet dem Client.`,
    sendsOn: (/** @type {number} */ node, /** @type {number} */ owner) => `Knoten ${node} schickt den Client zu Knoten ${owner}, der den Schlüssel hat.`,
    orphaned: (/** @type {number} */ parts, /** @type {number} */ all, /** @type {number} */ lost) => `${count(parts)} von ${count(all)} Shards ${parts > 1 ? 'haben' : 'hat'} keinen Master${lost > 0 ? `, ${count(lost)} davon auch keine Replik.` : '. Wann übernehmen Repliken?'}`,
    lost: (/** @type {number} */ parts, /** @type {number} */ all) => `${count(parts)} von ${count(all)} Shards ${parts > 1 ? 'bleiben' : 'bleibt'} weg: Master und Repliken sind tot.`,
    tooFew: (/** @type {number} */ left, /** @type {number} */ of) => `Von ${spelled(of)} Mastern ${left > 1 ? `sind noch ${spelled(left)}` : left === 1 ? 'ist noch einer' : 'ist keiner mehr'} da, und niemand kann übernehmen.`,
    refuse: (/** @type {string} */ part, /** @type {number} */ parts) => `Alle weisen ihre Clients ab: Für ${part}${parts > 1 ? ' und andere' : ''} ist niemand da.`,
  },

  badges,
  eventList,
  nodeMenu,

  did: {
    injected: (/** @type {number[]} */ ids, /** @type {string} */ word) => `Du hast ${named(ids)} ${word ? `${word} gesagt` : 'etwas Neues gesagt'}.`,
    killed: (/** @type {number[]} */ ids) => `Du hast ${named(ids)} ausgeschaltet.`,
    killedTenth: 'Du hast ein Zehntel der Knoten ausgeschaltet.',
    restarted: (/** @type {number[]} */ ids) => `Du hast ${named(ids)} neu gestartet.`,
    wiped: (/** @type {number[]} */ ids) => `Du hast ${named(ids)} mit leerer Platte neu gestartet.`,
    left: (/** @type {number[]} */ ids) => `Du hast ${named(ids)} gehen lassen.`,
    joined: (/** @type {number[]} */ ids, /** @type {number} */ seed) => `${named(ids)} ${by(ids, 'ist dazugekommen und kennt', 'sind dazugekommen und kennen')} nur Knoten ${seed}.`,
    deed: (/** @type {string} */ label, /** @type {number[]} */ ids) => `Du hast ${named(ids)} gebeten: „${label}“.`,
    split: (/** @type {number} */ one, /** @type {number} */ other) => `Du hast den Cluster getrennt: ${count(one)} und ${nodes(other)}.`,
    closed: (/** @type {number[]} */ from, /** @type {number[]} */ to) => `Von ${named(from)} kommt nichts mehr zu ${named(to)}.`,
    healed: 'Das Netz ist wieder ganz.',
    antiEntropy: (/** @type {boolean} */ on) => (on ? 'Die Anti-Entropie ist an: Zufällige Paare gleichen sich ab.' : 'Die Anti-Entropie ist aus.'),
    set: (/** @type {string} */ label, /** @type {string} */ value) => `${label} ist jetzt ${value}.`,
    branched: 'Die andere Zukunft bleibt auf der Zeitachse.',
  },

  refused: {
    nobodyToJoin: 'Kein Knoten lebt, durch den man dazukommen könnte. Starte erst einen neu.',
    oneSided: 'Alle Knoten liegen auf einer Seite der Linie. Zieh sie zwischen ihnen durch.',
    oneEnd: 'Das ist eine einzige Gruppe. Wähl nur einen Teil der Knoten.',
    nothingToFollow: 'Noch hat keiner etwas gehört, dem man folgen könnte. Gib erst etwas ein.',
    noMessage: 'Gerade ist keine Nachricht unterwegs. Drück auf Schritt oder spiel weiter.',
    locked: (/** @type {string} */ setting) => `${setting} ist in diesem Link gesperrt.`,
  },

  idle: {
    any: 'Das kann hier gerade keiner.',
    restart: 'Niemand ist tot.',
    antiEntropy: 'In diesem Protokoll vergleichen Knoten nie, was sie wissen.',
    leave: 'In diesem Protokoll verabschiedet sich keiner. Knoten stürzen nur ab.',
    eyes: 'Dieses Protokoll unterscheidet Lebende und Tote nicht. SWIM tut es.',
  },

  picture: {
    colored: (/** @type {string} */ what) => `Die Farben zeigen jetzt: ${what}.`,
    arranged: (/** @type {string} */ how) => `Angeordnet: ${how}.`,
    following: (/** @type {number} */ node) => `Wie die Neuigkeit zu Knoten ${node} kam, und wem er sie sagte.`,
    asItIs: 'Der Cluster, wie er ist.',
    selected: (/** @type {number} */ number) => `${nodes(number)} gewählt: Ausschalten, Neustart, Eingeben und Trennen gelten für sie.`,
    tools: {
      choose: 'Zieh ein Rechteck: Ausschalten, Neustart und Eingeben gelten für alle Knoten darin.',
      cut: 'Zieh eine Linie: Knoten auf den beiden Seiten reden nicht mehr miteinander.',
      oneway: 'Zieh von einem Knoten oder einer Zone zu einer anderen: In diese Richtung kommt nichts mehr durch.',
    },
  },

  help: {
    title: 'So benutzt du den Workshop',
    paragraphs: [
      'Jeder Kreis ist ein Knoten, der das echte Protokoll ausführt. Drück auf Eingeben: Ein Knoten hört etwas Neues, und es spricht sich herum. Ein Klick auf einen Knoten schaltet ihn aus, noch ein Klick startet ihn neu. Umschalt-Klick oder längeres Drücken zeigt, was in ihm steckt. Ein Klick auf einen Pfeil folgt dieser Nachricht bis ans Ende.',
      'Zieh ein Rechteck, um viele Knoten zu wählen: Ausschalten, Neustart, Eingeben und Trennen gelten dann für sie. Mit der Tastatur kommst du mit Tab zu den Knoten und mit den Pfeiltasten von einem zum anderen. Das Mausrad oder zwei Finger vergrößern; mit Umschalt oder der zweiten Taste verschiebst du die Karte.',
      'Eine Nachricht ist immer dort gezeichnet, wo sie gerade ist, und was sie sagt, kommt an, wenn sie ankommt.',
    ],
    keys: 'Tasten',
    address: 'In der Adresse',
    inAddress: (/** @type {readonly string[]} */ hideable) =>
      `?theme=light oder dark, ?text=1.5 für größere Schrift, ?present zum Vorführen, ?embed in einer anderen Seite, ?hide=… für weniger auf dem Bildschirm: ${list([...hideable])}. Mehreres verbindet &.`,
    simplified: 'Was vereinfacht ist',
    ofTruth: 'Die Zeit ist simuliert: Die Knoten handeln unabhängig voneinander, Nachrichten brauchen eine zufällige Zeit aus dem Bereich der Latenz, und Rechnen braucht keine. Partner werden zufällig unter den Nachbarn gewählt. Gleiche Einstellungen und gleicher Startwert geben auf jedem Rechner denselben Lauf.',
  },

  mine,

  share: {
    replaying: (/** @type {string} */ share) => `Der geteilte Lauf wird wiederholt: ${share}.`,
    same: 'Der geteilte Lauf, gleich bis zur letzten Stelle. Drück auf Abspielen, und er geht weiter.',
    corrected: 'Das Ergebnis dieses Laufs hat sich seit dem Speichern geändert.',
    differs: (/** @type {string} */ here, /** @type {string} */ there) =>
      `Dieser Lauf kam hier anders heraus (${here}) als dort, wo er geteilt wurde (${there}): Die beiden Seiten haben verschiedene Versionen.`,
    stage: 'Bühne als Bild',
    curve: 'Kurve als Bild',
    table: 'Kurve als Tabelle',
    log: 'Logbuch als Text',
    title: 'Diesen Lauf teilen',
    about: (/** @type {number} */ actions, /** @type {number} */ futures, /** @type {string} */ time) =>
      `Einstellungen, Startwert, ${plural(actions, { one: '# Aktion', other: '# Aktionen' })}${futures > 0 ? ` und ${plural(futures, { one: '# andere Zukunft', other: '# andere Zukünfte' })}` : ''}, bis ${time}. Wer den Link öffnet, bekommt denselben Lauf, Ereignis für Ereignis.`,
    digest: 'Prüfsumme',
    thisRun: (/** @type {string} */ digest) => `dieser Lauf: ${digest}`,
    code: 'Der Link als QR-Code',
    address: 'Adresse der Seite im Netz',
    link: 'Link',
    copyLink: 'Link kopieren',
    copied: 'Kopiert',
    fromDisk: 'Diese Seite kommt von der Platte, also geht der Link nur auf diesem Rechner. Gibt es sie auch im Netz? Dann schreib oben ihre Adresse hin.',
    tooMuch: 'Dieser Lauf hat zu viele Aktionen, um ihn zu teilen.',
    tooLong: 'Dieser Lauf hat zu viele Aktionen für einen Link. Sichere ihn als Datei: Auf diese Seite gezogen, öffnet sie denselben Lauf.',
    noCode: 'Der Link ist zu lang für einen Code, den ein Telefon lesen kann.',
    longFile: (/** @type {string} */ name) => `„${name}“ ist zu lang, um ein Lauf von hier zu sein.`,
    shape: 'Was der Link zeigt',
    show: 'Seite',
    shown: { page: 'alles', present: 'wie für die Wand', embed: 'zum Einbauen in eine eigene Seite' },
    buttons: 'Knöpfe',
    locked: (/** @type {number} */ number) => (number === 0 ? 'Einstellungen sperren' : `Einstellungen sperren (${number})`),
    everySetting: 'Alle Einstellungen',
    frame: 'Für deine Seite',
    copyFrame: 'Zeilen kopieren',
    saveRun: 'Lauf als Datei sichern',
    savePage: 'Diese Seite mit diesem Lauf sichern',
    openFile: 'Datei öffnen',
    takeHome: 'Mitnehmen',
  },

  notice: {
    encoding: 'Diese Datei ist kein UTF-8- oder UTF-16-Text. Speichere sie als UTF-8.',
    close: 'Schließen',
    fresh: 'Neuen Lauf anfangen',
    untouched: 'Der Lauf auf dem Bildschirm bleibt, wie er ist.',
    back: 'Dorthin zurück, wo er stand',
    broken: 'An diesem Lauf scheitert die Maschine immer wieder. Was dazu führt, steht in der Adresse oder in der Datei, aus der er kam.',
    busy: 'Die Maschine rechnet seit einigen Sekunden an diesem Lauf. Vielleicht ist er zu groß für diesen Rechner: Warte, oder geh zurück.',
    revived: 'Die Maschine musste neu gestartet werden. Dein Lauf steht, wo er war, und nichts ist verloren.',
  },

  number: {
    of: (/** @type {number} */ part, /** @type {number} */ all) => `${count(part)} von ${count(all)}`,
    say: (/** @type {number} */ part, /** @type {string} */ value) => `${part === 1 ? 'sagt' : 'sagen'} ${value}`,
    know: (/** @type {number} */ part) => (part === 1 ? 'weiß es' : 'wissen es'),
    up: () => 'laufen',
  },

  program,
  onward: {
    why: ['Warum das geht', 'Lektion, 4 min'],
    fifty: ['50 Knoten', 'dieselbe Neuigkeit'],
    thousands: ['10.000 Knoten', 'auf einem Bildschirm'],
    playOn: 'Weiterspielen',
  },

  opening: {
    inject: (/** @type {string} */ value) => `„${value}“ eingeben`,
    antiEntropy: 'zufällige Paare gleichen sich ab',
  },

  status: {
    round: (/** @type {number} */ round, /** @type {string[]} */ parts) => `Runde ${count(round)}: ${parts.join(', ')}`,
    know: (/** @type {number} */ part, /** @type {number} */ all) => `${count(part)} von ${count(all)} wissen es`,
    up: (/** @type {number} */ part, /** @type {number} */ all) => `${count(part)} von ${count(all)} laufen`,
    nothing: 'noch nichts eingegeben',
    down: (/** @type {number} */ number) => `${count(number)} ausgefallen`,
    absent: (/** @type {number} */ number) => `${count(number)} noch nicht da`,
    found: (/** @type {number} */ found, /** @type {number} */ down) => `von ${count(found)} der ${count(down)} Ausfälle wissen alle`,
    suspected: (/** @type {number} */ number) => `${count(number)} lebende verdächtigt`,
    buried: (/** @type {number} */ number, /** @type {string} */ word) => `${count(number)} lebende gelten als ${word}`,
  },

  stage: {
    deleted: 'gelöscht',
    value: (/** @type {number} */ place) => (place === 1 ? 'Wert' : `Wert ${place}`),
    colors: /** @type {Record<string, string>} */ ({ knows: 'wer es weiß', heard: 'in welcher Runde gehört', times: 'wie oft gehört', inbox: 'wartende Nachrichten', group: 'Rolle', part: 'Teil des Rings', share: 'Anteil am Ring', others: 'läuft oder ausgefallen', about: 'was alle vom gewählten Knoten glauben', eyes: 'durch die Augen eines Knotens' }),
    arrangements: /** @type {Record<string, string>} */ ({ usual: 'wie üblich', rounds: 'nach der Runde, in der sie es hörten', tree: 'wer es wem gesagt hat', heard: 'wer es zuerst gehört hat' }),
    cluster: 'Cluster',
    zones: 'Namen der Zonen',
    empty: 'hat es nicht gehört',
    fresh: 'hat es gerade gehört',
    knows: 'hat den neuesten Wert',
    repaired: 'durch Abgleich repariert',
    never: 'nie',
    none: 'keine',
    untold: 'noch nichts gehört',
    later: 'später',
    round: (/** @type {number} */ round) => `Runde ${count(round)}`,
    roundsFrom: (/** @type {number} */ first, /** @type {number} */ last) => `Runden ${count(first)} bis ${count(last)}`,
    hop: (/** @type {number} */ hops) => plural(hops, { one: '# Schritt', other: '# Schritte' }),
    range: (/** @type {number} */ least, /** @type {number} */ most) => `${count(least)} bis ${count(most)}`,
    orMore: (/** @type {number} */ least) => `${count(least)} oder mehr`,
    client: 'ein Client',
    heir: 'hat gerade übernommen',
    part: (/** @type {string} */ places, /** @type {number} */ first, /** @type {number} */ last) => `${places} ${first}–${last}`,
    upTo: (/** @type {string} */ share) => `bis ${share}`,
    zone: (/** @type {string} */ name) => `Zone ${name}`,
    zoneShare: (/** @type {string} */ zone, /** @type {string} */ share) => `${zone}: ${share}`,
    zoneCount: (/** @type {number} */ part, /** @type {number} */ all, /** @type {number} */ dead) => `${count(part)} von ${count(all)}${dead > 0 ? `, ${count(dead)} tot` : ''}`,
    selectZone: (/** @type {string} */ zone, /** @type {number} */ number) => `${zone} wählen, ${nodes(number)}`,
    hovered: (/** @type {number} */ node, /** @type {string} */ state) => (state ? `Knoten ${node} · ${state}` : `Knoten ${node}`),
    forSome: (/** @type {string} */ belief) => `${belief}, für manche`,
    aboutNode: (/** @type {number} */ node, /** @type {string} */ belief) => `sagt, Knoten ${node} ist ${belief}`,
    lost: 'verloren',
    nobody: 'niemand da',
    split: 'abgeschnitten',
    refused: 'abgewiesen',
    new: 'hat Neues gebracht',
    old: 'wusste es schon',
    arrived: 'angekommen',
  },

  sorted: {
    name: 'Wer es zuerst gehört hat',
    sentence: 'Wer es zuerst gehört hat, ist in der Mitte, wer zuletzt, am Rand.',
    back: 'Zurück ins Raster',
    moment: 'Moment',
    after: (/** @type {number} */ all, /** @type {string | null} */ value, /** @type {string} */ seconds) =>
      `von ${count(all)} ${value ? `sagten ${value}` : 'wussten es'} nach ${seconds} s`,
    through: (/** @type {number} */ node, /** @type {number} */ others) =>
      `Knoten ${count(node)} hat es ${others === 0 ? 'vom ersten' : `über ${plural(others, { one: '# anderen', other: '# andere' })}`} gehört`,
    notYet: 'noch nicht',
    lately: 'in der letzten Runde',
    before: 'davor',
  },

  lab: {
    title: 'Labor: derselbe Lauf, viele Male',
    ready: { size: 'Mehr Knoten: wie viel länger?', loss: 'Schlechtes Netz: Wer geht leer aus?', latency: 'Langsames Netz: wie viel länger?', price: 'Mehr Knoten anrufen: Was kostet das?' },
    points: 'Alle Punkte',
    done: 'Fertige Läufe',
    cancel: 'Abbrechen',
    broken: (/** @type {string} */ why) => `Die Reihe ist abgebrochen: ${why}.`,
    soFar: (/** @type {number} */ done, /** @type {number} */ all) => `${count(done)} von ${count(all)} Läufen`,
    cancelled: (/** @type {number} */ done, /** @type {number} */ all) => `Abgebrochen nach ${count(done)} von ${count(all)} Läufen; zu sehen ist, was bis dahin kam.`,
    finished: (/** @type {number} */ runs, /** @type {number} */ points, /** @type {number} */ vain) => `${count(runs)} Läufe fertig, ${plural(points, { one: '# Punkt', other: '# Punkte' })}.${vain > 0 ? ` Bei ${count(vain)} davon kam auch nach 10.000 Runden nicht, worauf sie warteten.` : ''}`,
    copy: 'Befehl kopieren',
    byHand: 'Markier ihn und drück Strg und C',
    saveTable: 'Tabelle sichern (CSV)',
    savePicture: 'Bild sichern (PNG)',
    shell: 'Dieselben Zahlen von der Kommandozeile: ',
    axes: { logarithmic: 'logarithmisch', linear: 'linear' },
    theirs: 'Befehle dieses Laufs übernehmen',
    startsFrom: (/** @type {string} */ about) => `Ausgangspunkt ist der Lauf auf dem Bildschirm: ${about}.`,
    onlySize: 'nur die Größe',
    seedsFrom: (/** @type {number} */ seed) => `Startwerte ab ${seed}`,
    more: 'Befehle und Ende',
    commands: ['Befehle, einer pro Zeile', 'Jeder nach seiner Zeit, etwa „10s kill 1“. Gibt keiner etwas ein, schreibt Knoten 1 bei 0 s etwas Neues.'],
    until: ['Ende der Läufe', 'Eine Zeit wie 60s, all (alle lebenden Knoten wissen es) oder quiet (keiner sagt es mehr weiter). Leer: quiet, wenn es eine Regel zum Aufhören gibt, sonst all.'],
    vary: 'Verändern',
    values: 'Werte',
    sizes: ['Größen des Clusters', 'Eine, oder mehrere wie 10, 100, 1000.'],
    runs: 'Startwerte pro Punkt',
    measure: 'Messen',
    axis: 'Waagrechte Achse',
    run: 'Los',
    crash: 'Dazu braucht es einen Ausfall unter den Befehlen, etwa „10s kill 1“, und ein Ende wie 40s.',
    each: (/** @type {string} */ allowed) => `Erlaubt: ${allowed}.`,
    refused: {
      runs: (/** @type {number} */ least, /** @type {number} */ most, /** @type {string} */ given) => `Startwerte pro Punkt: eine ganze Zahl von ${least} bis ${count(most)}, nicht „${given}“. Auf der Kommandozeile gehen mehr.`,
      seeds: (/** @type {number} */ seed) => `Ab Startwert ${seed} gibt es nicht mehr so viele.`,
      points: (/** @type {number} */ wanted, /** @type {number} */ most) => `Das wären ${count(wanted)} Punkte; auf ein Bild passen ${most}.`,
      lines: (/** @type {number} */ wanted, /** @type {number} */ most) => `Das wären ${wanted} Linien; mehr als ${most} kann man nicht unterscheiden.`,
      work: (/** @type {number} */ wanted, /** @type {number} */ most) => `Das sind ${count(wanted)} Knoten über alle Punkte und Startwerte; die Seite schafft ${count(most)}. Nimm weniger Startwerte, kleinere Cluster oder die Kommandozeile.`,
    },
    heads: ['Median', '5 % darunter', '5 % darüber', 'Mittel', 'Läufe', 'Theorie'],
    leading: 'Wichtigste Glieder',
    plot: {
      empty: (/** @type {string} */ line) => `${line || 'nichts'}: noch kein Wert`,
      line: (/** @type {string} */ line, /** @type {string} */ from, /** @type {string} */ to) => `${line ? `${line}: ` : ''}Median von ${from} bis ${to}`,
      whole: (/** @type {string} */ y, /** @type {string} */ x, /** @type {string} */ lines) => `${y} über ${x}. ${lines}. Alle Zahlen stehen in der Tabelle.`,
    },
    theory: { dashed: 'Gestrichelt, Theorie:', dotted: 'Gepunktet die wichtigsten Glieder der veröffentlichten Formel, ohne ihre Konstante; beim Weitersagen an k andere log(k+1) n + (ln n)/k.', elsewhere: 'Sonst keine Theorie:', none: 'Keine Theorie im Bild:' },
    band: (/** @type {number} */ runs) => `Jeder Punkt ist der Median von ${plural(runs, { one: '# Lauf', other: '# Läufen' })}, mit dem Band von neun in zehn.`,
    open: 'Im Labor öffnen',
  },

  link: {
    noRun: 'Dieser Link enthält keinen Lauf, den diese Seite lesen kann: Am Anfang steht keine Version.',
    newer: (/** @type {number} */ version, /** @type {number} */ ours) => `Dieser Link hat Version ${version}; diese Seite liest Version ${ours}. Öffne ihn mit einer neueren Seite.`,
    noSuch: (/** @type {number} */ version) => `Dieser Link hat Version ${version}, die es nie gab.`,
    tooLarge: (/** @type {number} */ most) => `Dieser Link enthält mehr als ${most} Bytes; er kann nicht von hier sein.`,
    changed: 'Dieser Link ist beschädigt: Ein Teil fehlt oder wurde geändert. Kopier den ganzen Link noch einmal.',
    signs: 'Dieser Link ist beschädigt: Er hat Zeichen, die hier kein Link hat. Kopier ihn noch einmal.',
    cutOff: 'Dieser Link ist beschädigt: Er hört zu früh auf. Kopier den ganzen Link noch einmal.',
  },

  state: {
    absent: 'fehlt',
    down: 'tot',
    frozen: 'eingefroren',
    spreading: 'sagt es weiter',
    repaired: 'repariert',
    knows: 'weiß es',
    waiting: 'weiß es nicht',
    up: 'läuft',
    notThere: 'noch nicht da',
  },

  beliefs: ['unbekannt', 'lebend', 'verdächtig', 'tot', 'gegangen'],

  eyes: {
    blind: (/** @type {number} */ node, /** @type {string} */ state) => `Durch die Augen von Knoten ${node}: ${state}, er glaubt nichts.`,
    sees: (/** @type {number} */ node, /** @type {string[]} */ parts, /** @type {number} */ wrong) =>
      `Durch die Augen von Knoten ${node}: ${parts.join(', ')}. ${wrong === 0 ? 'Nichts davon ist falsch.' : `Davon ${wrong === 1 ? 'ist einer' : `sind ${count(wrong)}`} falsch.`}`,
    says: (/** @type {string} */ belief, /** @type {number} */ node) => `${belief}, sagt Knoten ${node}`,
  },

  about: {
    unknowing: 'weiß es nicht',
    telling: 'weiß es und sagt es weiter',
    repaired: 'weiß es durch Anti-Entropie',
    knows: 'weiß es',
    says: (/** @type {string} */ value) => `sagt ${value}`,
    suspectedBy: (/** @type {number} */ number) => `verdächtigt von ${count(number)}`,
    beliefOf: (/** @type {string} */ belief, /** @type {number} */ number) => `${belief} für ${count(number)}`,
    table: (/** @type {string} */ table) => `Tabelle ${table}`,
  },

  pace: {
    real: 'so schnell wie in echt',
    faster: (/** @type {string} */ times) => `${times}-mal schneller als in echt`,
    slower: (/** @type {string} */ times) => `${times}-mal langsamer als in echt`,
    limit: 'so schnell dieser Rechner kann',
  },

  real: {
    live: 'Live',
    write: (/** @type {string} */ port) => `Diese Knoten sind echt. Drücke „Eingeben“ oder tippe: curl -X POST http://localhost:${port}/update`,
    stop: (/** @type {number} */ all, /** @type {number} */ node) => `Alle ${spelled(all)} wissen es. Beende Knoten ${node} mit Strg+C und gib Neues ein.`,
    kill: (/** @type {number} */ node) => `Knoten ${node} ist ein echter Prozess. Beende ihn mit Strg+C, oder tippe ${node}, wo „gossip-node up“ läuft.`,
    restart: (/** @type {number} */ node, /** @type {string} */ port) => `Tippe ${node}, wo „gossip-node up“ läuft, oder starte ihn wie vorher: gossip-node --port ${port} --id ${node} …`,
    silent: (/** @type {string} */ address) => `Unter ${address} antwortet kein Knoten. Starte dort einen und lade neu.`,
    deaf: (/** @type {number} */ node) => `Knoten ${node} ist ein eigenes Programm. Steuere ihn in seinem Terminal.`,
    otherVersion: (/** @type {string} */ address) => `Der Knoten unter ${address} hat eine andere Version als diese Seite. Baue beide neu und lade neu.`,
  },

  classroom: {
    scan: 'Scanne den Code, und dein Handy ist ein Knoten.',
    code: 'Code, den Handys scannen, um mitzumachen',
    nobody: 'Kommt kein Handy durch? Viele Schulnetze trennen die Geräte voneinander. Dann hilft der Hotspot eines Handys oder ein übriger Router: Internet braucht er nicht.',
    noNetwork: 'Dieser Rechner ist in keinem Netz, in das Handys kämen. Schalte einen Hotspot ein und starte die Klasse neu.',
    unname: (/** @type {string} */ name) => `Den Namen „${name}“ entfernen`,
    cannot: 'Das geht nur in der Simulation. Neue Knoten scannen den QR-Code.',
  },

  phone: {
    name: 'Dein Name',
    die: 'Abstürzen',
    live: 'Neu starten',
    waits: 'Einen Moment …',
    lost: 'Die Klasse antwortet nicht. Ist dieses Handy noch in ihrem Netz?',
    full: 'Alle Plätze sind besetzt. Du bekommst den nächsten freien.',
    holds: (/** @type {number} */ news) => (news === 0 ? 'Du bist ein Knoten. Noch kam nichts Neues.' : `Du bist ein Knoten und hast ${plural(news, { one: '# Neuigkeit', other: '# Neuigkeiten' })}.`),
    dead: 'Du bist abgestürzt. Was du wusstest, ist weg.',
    failed: (/** @type {string} */ why) => `Dein Programm ist abgestürzt: ${why}`,
    known: (/** @type {number} */ others) => (others === 0 ? 'Du bist jetzt ein Knoten. Noch kennt dich niemand.' : `Du bist ein Knoten. ${plural(others, { one: '# anderer weiß', other: '# andere wissen' })}, dass du lebst.`),
    suspected: (/** @type {number} */ others) => `${plural(others, { one: '# Knoten vermutet', other: '# Knoten vermuten' })}, dass du tot bist.`,
    buried: (/** @type {number} */ others) => `${plural(others, { one: '# Knoten hält', other: '# Knoten halten' })} dich für tot.`,
    unnoticed: 'Du bist abgestürzt. Noch hat es niemand bemerkt.',
    noticed: (/** @type {number} */ suspect, /** @type {number} */ sure, /** @type {number} */ unaware) =>
      (suspect + unaware === 0 ? 'Du bist abgestürzt, und alle wissen es.' : `Du bist abgestürzt. Es vermuten ${count(suspect)}, sicher sind ${count(sure)}, nichts bemerkt haben ${count(unaware)}.`),
  },

  localEngine,

  engine: {
    ...reports,
    ...models,
    ...traceEngine,
    ...clusterEngine,
    ...grading,
    ...engine,
  },

  lessons,
};
