// Reads a recording of `etcdscope cluster` for the engine: from a file, or from the running cluster that has served
// this page. It also sends that cluster the user's commands.
import { pageURL } from '../site/files.js';

/** @typedef {{text: string, closed: boolean, behind?: boolean}} Piece */

const pollMs = 100;
const filePieceBytes = 1 << 20;

/** @param {number} ms */
const sleep = ms => new Promise(resolve => setTimeout(resolve, ms));

/**
 * @param {File} file
 * @returns {AsyncGenerator<Piece>}
 */
async function* piecesOfFile(file) {
  const decoder = new TextDecoder();
  for (let start = 0; start < file.size; start += filePieceBytes) {
    const bytes = await file.slice(start, start + filePieceBytes).arrayBuffer();
    yield { text: decoder.decode(bytes, { stream: true }), closed: start + filePieceBytes >= file.size };
  }
}

/** @param {import('./host.js').Host} host */
export function createRecordings(host) {
  const t = host.translate;
  let token = '';
  /** @type {AsyncGenerator<Piece> | undefined} */
  let current;

  /** @param {string} route */
  const clusterURL = route => pageURL(`api/cluster/${route}`) + '?token=' + token;

  /**
   * Hands the engine one piece after another, for as long as it wants them.
   * @param {AsyncGenerator<Piece>} pieces
   * @param {string} name
   */
  async function read(pieces, name) {
    current = pieces;
    let isFirst = true;
    for await (const piece of pieces) {
      if (current !== pieces || host.signal.aborted) return;
      const wantsMore = await new Promise(resolve => host.feed({ ...piece, isFirst, name }, resolve));
      if (!wantsMore) return;
      isFirst = false;
    }
  }

  /** @param {number} from */
  async function fetchPiece(from) {
    const response = await fetch(`${clusterURL('feed')}&from=${from}`).catch(() => undefined);
    const next = response?.headers.get('Etcdscope-Next');
    const text = next ? await response?.text().catch(() => undefined) : undefined;
    return { text, next: Number(next), status: response?.status };
  }

  /** @returns {AsyncGenerator<Piece>} */
  async function* piecesOfCluster() {
    for (let from = 0; ;) {
      const asked = performance.now();
      const { text, next, status } = await fetchPiece(from);
      if (text === undefined && from === 0) throw new Error(whyNoCluster(status));
      const behind = next - from >= filePieceBytes;
      yield { text: text ?? '', closed: text === undefined, behind };

      if (!behind) await sleep(pollMs - (performance.now() - asked));
      from = next;
    }
  }

  /** @param {number | undefined} status */
  function whyNoCluster(status) {
    if (status === 401) {
      return t('This address belongs to an earlier cluster. Open the one that etcdscope cluster printed.');
    }
    return t('No cluster is running at this address. Start one with etcdscope cluster --open.');
  }

  /** @param {string} fragment */
  async function cluster(fragment) {
    token = encodeURIComponent(new URLSearchParams(fragment.slice(1)).get('cluster') ?? '');
    await read(piecesOfCluster(), '');
  }

  /** @param {string} script */
  async function send(script) {
    const response = await fetch(clusterURL('commands') + '&output=false', { method: 'POST', body: script })
      .catch(() => undefined);
    if (!response) throw new Error(t('The command did not reach the cluster.'));
    if (!response.ok) host.printError((await response.text()).trim());
  }

  return { cluster, send, recording: (/** @type {File} */ file) => read(piecesOfFile(file), file.name) };
}
