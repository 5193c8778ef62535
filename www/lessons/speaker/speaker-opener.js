/** Opens and recognizes the speaker's window. */
import { addressWith, SPEAKER_HASH } from '../../session/address.js';
import { words } from '../../words/words.js';

/** @param {import('../../app.js').App} app */
export function openSpeakerWindow(app) {
  const opened = window.open(addressWith(SPEAKER_HASH), 'gossip-workshop-speaker', 'popup,width=760,height=820');
  if (!opened) app.say(words.speaker.blocked);
}

/** @param {MessageEvent} event */
export const isFromSpeakerWindow = ({ source }) => /** @type {Window | null} */ (source)?.opener === window;
