/**
 * Puts nodes on an ellipse.
 * @param {Omit<import('../stage/staging.js').Oval, 'key'>} oval
 * @param {[node: number | string, turn: number][]} turns Each node's share of the way around, clockwise from the top.
 */
export const onRing = ({ center: [x, y], radii: [across, down] }, turns) =>
  Object.fromEntries(
    turns.map(([node, turn]) => [
      node,
      [x + across * Math.sin(2 * Math.PI * turn), y - down * Math.cos(2 * Math.PI * turn)],
    ]),
  );
