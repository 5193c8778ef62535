/** Reads dropped files and directories, by the same rules as src/cli/advise/input.rs. */
import { droppedItems } from '../../ui/dropped-files.js';
import { readText } from '../../ui/text.js';

/** No encoding fits more bytes than this into the engine's limit. */
const MAX_FILE_BYTES = 4_000_000;
const TOO_LARGE =
  'The input is larger than the limit of 1,000,000 bytes. Provide only the part that configures the cluster.';
const AGENT_FILES = /\.(hcl|json|env)$/;
const TERRAFORM_FILES = /\.(tf|tfvars|tftpl|tpl|hcl|json|ya?ml|conf|sh)$/;
const CONFIG_FILES = /\.(json|env|ya?ml|conf|options|service|sh)$/;

/**
 * Lists the dropped files, with each directory replaced by its configuration files.
 * @param {DataTransfer} transfer
 */
export async function droppedFiles(transfer) {
  const lists = await droppedItems(
    transfer,
    (name, isFolder) => !isFolder && [AGENT_FILES, TERRAFORM_FILES, CONFIG_FILES].some((kind) => kind.test(name)),
  );
  return lists.flatMap((list) => {
    const has = (/** @type {string} */ extension) => list.some(({ path }) => path.endsWith(extension));
    const pattern = (has('.tf') && TERRAFORM_FILES) || (has('.hcl') && AGENT_FILES) || CONFIG_FILES;
    return list.filter(({ path }) => !path.includes('/') || pattern.test(path)).map(({ file }) => file);
  });
}

/**
 * Decodes files and puts them in lexical order. Rejects with a message for the user.
 * @param {File[]} files
 */
export async function readFiles(files) {
  if (files.reduce((sum, { size }) => sum + size, 0) >= MAX_FILE_BYTES) throw new Error(TOO_LARGE);
  const sorted = [...files].sort((one, other) => (one.name < other.name ? -1 : 1));
  return Promise.all(sorted.map(async (file) => ({ name: file.name, text: await readText(file) })));
}
