/** Seeds `Math.random`, so that Kill picks the same nodes in every run of a test. Runs in the page. */
export function seedRandom() {
  // Park and Miller's generator.
  const modulus = 2 ** 31 - 1;
  let state = 123_456_789;
  Math.random = () => {
    state = (state * 48_271) % modulus;
    return state / modulus;
  };
}
