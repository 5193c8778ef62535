export default {
  name: 'Eventual Consistency',
  goal: 'Angeben, worauf sich ein Client verlassen kann, wenn er einen beliebigen Knoten fragt.',
  setup:
    'Acht Knoten speichern je eine Kopie der Adresse eines Ladens: {oak}. Diese Knoten hören nie auf. Pro Runde tauscht jeder mit einem ' +
    'zufälligen Partner Updates aus. Knoten 3 ändert die Adresse in {elm}, und eine Runde später fragt ein Client ' +
    'Knoten 8.',
  steps: {
    meet: [
      'Knoten 3 veröffentlicht die Adresse eines Ladens: {oak}. Keiner hört je auf.',
      'Jeder Knoten kennt die Adresse eines Ladens. Ein Client kann jeden fragen; unserer fragt die 8.',
    ],
    guess: 'Der Laden zieht um: {elm}. Nur Knoten 3 weiß es. Pro Runde ruft jeder zufällig einen an.',
    move: [
      'Jedes Paar tauscht sein Wissen aus. Gezeigt sind nur Anrufe, die Neues bringen.',
      'Eine Runde später antwortet Knoten 8 noch {oak}: ein veralteter Lesezugriff.',
    ],
    late: [
      'Das Update verbreitet sich weiter.',
      'Sobald Gossip Knoten 8 erreicht, bekommt dieselbe Frage die neue Antwort.',
    ],
    apart: [
      'Knoten 8 ist abgeschnitten, und der Laden zieht in den {lake}.',
      'Der Laden zieht in den {lake}. Hinter einer Partition sagt Knoten 8 weiter {elm}.',
    ],
    heal: [
      'Knoten 8 ist wieder verbunden.',
      'Diese Knoten hören nie auf zu senden, also sagt jetzt auch Knoten 8 {lake}.',
    ],
    end: 'Zurück zu einer Sekunde nach dem ersten Umzug: {stale} von 8 Knoten antworten veraltet.',
  },
  question: 'Was sagt Knoten 8 wohl nach einer Runde Gossip?',
  options: {
    new: '{elm}',
    old: '{oak}',
    relay: 'Er fragt erst Knoten 3',
    pass: '„Weiß nicht“',
  },
  so: '{stale} von 8 sind veraltet.',
  why: 'Ein Knoten antwortet ohne Rückfrage. Nach einer Runde ist Knoten 8 in {stale8} der Läufe noch veraltet.',
  takeaway: 'Jeder Knoten antwortet sofort, aber vielleicht veraltet.',
  labels: {
    answer: 'Seine Antwort',
  },
  teacher:
    'Knoten 8 war nach einer Runde in {stale8} von {runs} Läufen veraltet. Eine veraltete Adresse ist harmlos, ' +
    'wenn der alte Besitzer den Client umleitet. In Redis Cluster antwortet ein Knoten für einen abgegebenen Slot ' +
    'mit MOVED. Consul verteilt seinen Dienstkatalog nicht per Gossip: Gossip verfolgt die Mitgliedschaft, über ' +
    'Dienste entscheiden die Server per Konsens.',
  slider: {
    label: 'Zeit zwischen Runden',
    result: 'Eine Sekunde nach dem Umzug sind typisch {stale} von 8 Knoten veraltet. Runden pro Sekunde: {rate}.',
  },
  next: 'Verkürze die Runden mit dem Regler, bis nach einer Sekunde kein Knoten mehr veraltet ist.',
  nextAnswer:
    'Meist bei 250 ms pro Runde. Dann passen vier Runden in eine Sekunde, was für acht Knoten in der Regel reicht, aber viermal so viele Abgleiche kostet.',
};
