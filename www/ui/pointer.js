/** Returns whether the main pointer is a finger. Outside a browser, it is not. */
export const isTouchDevice = () => globalThis.matchMedia?.('(pointer: coarse)').matches ?? false;
