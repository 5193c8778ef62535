export default {
  name: 'Dynamo: Hinted Handoff',
  steps: {
    ring: 'Der Schlüssel eines Warenkorbs wird auf einen Ring gehasht. Die nächsten drei speichern ihn.',
    write: 'Ein Kunde legt Pizza hinein. Knoten 2 schreibt sie auf alle drei Replikate.',
    quorum: 'Knoten 2 antwortet nach einer Bestätigung: Zwei von drei Kopien sind ein Quorum.',
    guess: 'Knoten 3 ist abgestürzt, und der Kunde will Suppe hinzufügen.',
    hint: 'Das Schreiben gelingt. Knoten 5 verwahrt die Kopie für Knoten 3 als Hint.',
    handoff: 'Knoten 3 startet neu, und Knoten 5 übergibt ihm die Kopie.',
    end: 'Knoten 3 hat die Suppe, die während seines Ausfalls hinzukam.',
  },
  question: 'Was passiert mit dem Schreibzugriff?',
  options: {
    refused: 'Er wird abgelehnt',
    waits: 'Er wartet auf Knoten 3',
    succeeds: 'Er gelingt',
  },
  why: 'Fällt ein Replikat aus, speichert der nächste Knoten im Ring dessen Kopie und liefert sie nach.',
  takeaway: 'Ein Ausfall blockiert das Schreiben nicht.',
  teacher:
    'Das ist Amazons Dynamo (2007) mit N = 3 und R = W = 2. Ein Hint zählt für W mit, daher heißt das Quorum ' +
    '„sloppy“: Ein Lesezugriff kann einen neuen Wert verfehlen. Jeder Knoten hat hier ein Token, in richtiger ' +
    'Reihenfolge, aber nicht maßstäblich; echte Knoten haben viele. Gossip verbreitet nur die ' +
    'Ringmitgliedschaft, die ein Absturz nicht ändert. DynamoDB ist ein anderes System: Es wählt Leader und ' +
    'nutzt kein Gossip.',
  next: 'Beende Knoten 3 und 4 und lege etwas in den Korb. Welche Knoten halten Hints?',
};
