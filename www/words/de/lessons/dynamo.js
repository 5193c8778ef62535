export default {
  name: 'Dynamos Einkaufswagen',
  steps: {
    buy: 'Eine Kundin legt Pizza in einen Einkaufswagen. Drei der acht Knoten bewahren ihn auf.',
    crash: 'Knoten 3 fällt aus. Er ist einer der drei.',
    guess: 'Die Kundin möchte noch Suppe hineinlegen.',
    more: 'Der nächste Knoten auf dem Ring bewahrt Pizza und Suppe auf, bis Knoten 3 zurück ist.',
    back: 'Knoten 3 ist zurück und hat seinen Wagen bekommen.',
    split: 'Das Netz ist geteilt. In denselben Wagen kommt auf einer Seite Salat, auf der anderen Tee.',
    heal: 'Das Netz ist wieder ganz, und jemand schaut in den Wagen.',
    look: 'Alles liegt darin, von beiden Seiten: Pizza, Suppe, Salat und Tee.',
  },
  question: 'Einer der drei fehlt. Was wird aus der Bestellung?',
  options: {
    refused: 'Sie wird abgelehnt',
    waits: 'Sie wartet auf Knoten 3',
    other: 'Ein anderer springt ein',
    lost: 'Sie geht verloren',
  },
  why: 'Ein Wagen gehört den ersten drei Knoten auf dem Weg um den Ring. Antwortet einer nicht, springt der nächste ein und übergibt den Wagen später. Zwei von drei Antworten genügen.',
  teacher:
    'So hat es Amazon 2007 beschrieben. Zwei Fassungen eines Wagens vereint, wer sie als Nächstes liest; was hineingelegt wurde, geht also nie verloren, aber was jemand herausnahm, kann zurückkommen. ' +
    'Gossip sagt nur, wer zum Ring gehört, und das ändert nur ein Administrator: ein Ausfall nicht. Amazons Dienst DynamoDB trägt den Namen, wählt aber Leader und kommt ohne Gossip aus.',
  next: 'Trenne Knoten 1 bis 3 ab, nimm bei 2 Pizza heraus und leg bei 7 Brot hinein. Was liegt nach dem Heilen im Wagen?',
};
