/**
 * Calls `listener` whenever the device pixel ratio changes. Moving a window to another screen resizes nothing.
 * @param {() => void} listener
 * @param {AbortSignal} [signal] Removes the listener.
 */
export function onPixelRatioChange(listener, signal) {
  const onChange = () => {
    listener();
    onPixelRatioChange(listener, signal);
  };
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', onChange, { once: true, signal });
}
