/** Tells an edge list from a product's configuration. Neither has a signature, and `port 6379` is valid as both. */

const CONFIGURATION_NAME = /\.(conf|config|cfg|ini|env|hcl|tf|tfvars|toml|properties|options|service)$/i;
/** Searching a long edge list for settings would take seconds. */
const MAX_SEARCHED_LENGTH = 250_000;

/**
 * @param {Pick<import('../engine/client.js').EngineClient, 'ask'>} client
 * @param {string} text
 * @param {string} name
 * @returns {Promise<'graph' | 'configuration' | 'either'>}
 */
export async function graphOrConfiguration(client, text, name) {
  const hasTypicalName = CONFIGURATION_NAME.test(name);
  const isRecognized = text.length <= MAX_SEARCHED_LENGTH && (await client.ask('isConfiguration', text, name));
  if (hasTypicalName && isRecognized) return 'configuration';
  if (!hasTypicalName && !isRecognized) return 'graph';
  const graph = await client.ask('readEdgeList', text, name).catch(() => null);
  return graph ? 'either' : 'configuration';
}
