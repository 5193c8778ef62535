export default {
  name: 'Frag irgendeinen',
  steps: {
    meet: ['Knoten 3 sagt den anderen, wo der Laden ist: {oak}.', 'Frag irgendeinen der acht: Der Laden ist im {oak}.'],
    guess: 'Jetzt zieht der Laden um: {elm}. Eine Runde später fragt jemand Knoten 8.',
    move: ['Knoten 3 sagt {elm}.', '{stale} von 8 sagen noch {oak}, und Knoten 8 ist einer davon.'],
    late: ['Wann hat es Knoten 8 gehört?', 'Knoten 8 sagt {elm}, {late} nach dem Umzug.'],
    apart: [
      'Knoten 8 ist abgeschnitten, und der Laden zieht um: {lake}.',
      'Nach {old} sagt Knoten 8 immer noch {elm}. Er kann es nicht besser wissen.',
    ],
    heal: ['Das Netz ist wieder ganz.', 'Alle acht sagen {lake}.'],
  },
  question: 'Was sagt Knoten 8, wo der Laden ist?',
  options: { new: '{elm}', old: '{oak}', relay: 'Er fragt erst Knoten 3', pass: '„Ich weiß nicht genau“' },
  why: 'Ein Knoten antwortet sofort mit dem, was er glaubt, und fragt keinen. Nach einer Runde liegt Knoten 8 in {stale8} von {runs} Läufen noch falsch, und keiner weiß, wer falsch liegt.',
  axis: 'Knoten, die noch {oak} sagen',
  teacher:
    'Alte Antworten schaden nicht, wenn der falsch Gefragte das sagen kann. So macht es Redis Cluster: Ein Knoten, dem ein Slot nicht mehr gehört, antwortet „MOVED“, und der Client berichtigt sich. ' +
    'Consuls Verzeichnis der Dienste wird nicht weitergetratscht: Gossip sagt, wer lebt, und über Dienste einigen sich Server per Konsens.',
  next: 'Lass die Knoten öfter reden. Wie alt kann eine Antwort jetzt werden?',
};
