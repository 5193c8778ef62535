/** The Help dialog. */

export const help = {
  tabs: { basics: 'Grundlagen', keys: 'Tasten', address: 'URL', model: 'Modell' },
  picture:
    'Jeder Kreis ist ein Knoten, jeder Pfeil eine Nachricht. Klick auf den Titel, um Protokoll, Größe oder Topologie zu ändern.',
  pointing: 'Zeigen und eingreifen',
  gestures: [
    'Ein Knoten: Ein Klick schaltet ihn aus, ein zweiter startet ihn neu. Über „⋯“, Rechtsklick oder langes Drücken gibst du ein eigenes Wort ein, trennst ihn ab oder hältst ihn an.',
    'Mehrere Knoten: Zieh ein Rechteck, klick sie mit Strg an (Cmd am Mac), oder nimm „Weitere wählen…“ auf der Karte eines Knotens.',
    'Eine Verbindung: Zieh von einem Knoten zum anderen, um sie zu kappen. Ein Klick darauf stellt sie wieder her.',
    'Eine Nachricht: Klick auf ihren Pfeil, um den Inhalt zu sehen oder sie zu verwerfen.',
    'Freie Fläche: Über Rechtsklick, langes Drücken oder Doppelklick fügst du einen Knoten hinzu oder verbindest das Netz wieder.',
  ],
  toolsTitle: 'Werkzeuge',
  tools: {
    lessons: 'Kurze Lektionen ansehen, Unterricht planen.',
    presenter: 'Mit Beamer und Fernbedienung arbeiten.',
    whatIf: 'Paketverlust, mehr Knoten, andere Protokolle testen.',
    lab: 'Eine Einstellung über viele Läufe auswerten.',
    findFailure: 'Störungen suchen, an denen das Protokoll scheitert.',
    workbench: 'Alle Einstellungen, Code und Diagramme sehen.',
    cluster: 'Die Konfiguration deines Clusters prüfen.',
    program: 'Einen Knoten in Python schreiben und testen.',
    share: 'Einen Lauf verschicken oder ein Bild speichern.',
    glossary: 'Einen Begriff nachschlagen.',
  },
  real: {
    title: 'Echte Knoten und Handys',
    about:
      'Ein separates Programm führt diese Protokolle in einem echten Netz aus. Zur Installation siehe docs/real-nodes.md im Quellcode.',
    up: 'startet vier Knoten auf deinem Rechner.',
    class: 'macht jedes Handy der Klasse zum Knoten.',
  },
  keyGroups: {
    time: 'Abspielen und Schritte',
    act: 'In den Cluster eingreifen',
    nodes: 'Knoten',
    view: 'Ansicht',
    tools: 'Werkzeug öffnen',
  },
  nodeKeys: {
    reach: 'zu den Knoten springen',
    move: 'zwischen den Knoten wechseln',
    strike: 'den Knoten im Fokus ausschalten oder neu starten',
  },
  remote:
    'Beim Vorführen wirken ← und → wie Bild auf und Bild ab, weil manche Fernbedienungen diese Tasten senden. Mit der Umschalttaste gehen sie wie sonst einen Schritt zurück oder vor. Im Vollbild beendet das erste Esc nur das Vollbild.',
  parametersAbout: 'Häng sie an die Adresse der Seite an. Verbinde mehrere mit &, wie im ersten Beispiel.',
  parameters: {
    run: 'Startet einen Lauf. Jede Einstellung lässt sich mit ihrem Namen angeben.',
    lesson: 'Öffnet eine Lektion.',
    present: 'Nutzt das Layout für den Beamer.',
    embed: 'Nutzt das Layout zum Einbetten in eine andere Seite.',
    only: 'Erlaubt nur diese Aktionen.',
    lock: 'Sperrt diese Einstellungen, mit „all“ alle.',
    hide: (/** @type {string} */ parts) => `Blendet Teile der Seite aus: ${parts}.`,
    theme: 'Wählt hell (light) oder dunkel (dark).',
    text: 'Ändert die Schriftgröße.',
    lang: (/** @type {string} */ languages) => `Wählt die Sprache: ${languages}.`,
  },
  reading: 'Das Bild lesen',
  question:
    'Jede Aktion wirft eine Frage auf, und ein Knoten wird blau, wenn seine Antwort Ja lautet. Ein Schild zeigt, was andere Knoten von ihm glauben. Rückgängig nimmt deine letzte Aktion zurück.',
  zooming: 'Genauer hinsehen',
  zoom: 'Zoome mit dem Mausrad oder zwei Fingern. Zieh mit gedrückter Umschalttaste, um das Bild zu verschieben.',
  rewinding: 'In der Zeit zurückgehen',
  timeline:
    'Zieh in der Werkbank an der Zeitachse, um zurückzuspulen. Eine Aktion in der Vergangenheit beginnt einen neuen Zweig.',
  simplified: 'Was vereinfacht ist',
  ofTruth:
    'Die Zeit ist simuliert. Standardmäßig hat jeder Knoten eigene Timer, jede Nachricht braucht eine zufällige Zeit im Latenzbereich, und die Verarbeitung kostet keine Zeit. Gleiche Einstellungen und gleicher Seed ergeben auf jedem Rechner denselben Lauf.',
};
