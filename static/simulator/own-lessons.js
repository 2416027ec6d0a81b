// Opens lessons that are not the site's: from a link, from their two files, or again after a reload.
//
// Links and storage hold three texts: the lesson's run, its text, and the defaults that the run was written for. Older
// ones lack the third.
import { Dialog, foot, main, note, Storage } from '../nodes.js';
import { currentDefaults } from '../site/defaults.js';
import { button, element } from '../site/elements.js';

const bytesMost = 1 << 15; // of both files: twice what core/lesson reads of one
const keptMost = 10;

/**
 * Returns the files in a link, which are joined by a NUL, deflated and written in base64url.
 * @param {string} code
 */
async function unpack(code) {
  const bytes = Uint8Array.from(atob(code.replaceAll('-', '+').replaceAll('_', '/')), c => c.charCodeAt(0));
  const reader = new Blob([bytes.slice(0, bytesMost)]).stream().pipeThrough(new DecompressionStream('deflate'))
    .pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  while (text.length <= bytesMost) {
    const { done, value } = await reader.read();
    if (done) return text.split('\0');
    text += value;
  }
  return [];
}

/**
 * Reverses unpack.
 * @param {string[]} files
 */
async function pack(files) {
  const deflated = new Blob([files.join('\0')]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(deflated).arrayBuffer());
  const binary = Array.from(bytes, byte => String.fromCharCode(byte)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/**
 * Stored progress is filed under this ID, so the hash cannot change.
 * @param {string} text
 */
const idOf = text => 'own-' + [...text].reduce((hash, c) => hash * 31 + (c.codePointAt(0) ?? 0) >>> 0, 0);

/**
 * @param {import('./host.js').Host} host
 * @param {(id: string) => HTMLElement} part
 */
export function createOwnLessons(host, part) {
  const { dialog, close } = Dialog(part, 'own-lesson');
  const { remembered, remember } = Storage(host);
  const t = host.translate;

  /**
   * Starts a lesson, or rejects with what the engine objects to.
   * @param {string[]} files the run, the text and the defaults
   * @param {string} link stays in the address, so that it can be passed on
   */
  async function take(files, link) {
    const text = JSON.stringify(files);
    if (text.length > bytesMost) throw new Error(t('This lesson is too long') + '.');

    const id = idOf(text);
    const all = [...new Set([id, ...remembered('own').split(' ')])];
    for (const old of all.splice(keptMost)) {
      remember(old, '');
      remember('lesson.' + old, '');
    }
    remember('own', all.join(' '));
    remember(id, text);
    host.ownLinks = { ...host.ownLinks, [id]: link };

    const problem = await new Promise(resolve => {
      host.begun = resolve;
      host.perform('take ' + id);
    });
    host.begun = null;
    if (problem) throw new Error(problem);
  }

  /** @param {string} name the path that the file would have on a server */
  function read(name) {
    const text = remembered(/own-\d+/.exec(name)?.[0]);
    if (!text) throw new Error('404');
    const [run, prose, defaults = ''] = JSON.parse(text);
    const isRun = name.split('/').length === 2;
    return isRun ? host.pinLesson(run, defaults) : prose;
  }

  /**
   * @param {string} _language
   * @param {string} link
   */
  async function openLink(_language, link) {
    const files = await unpack(link.slice('#own='.length)).catch(() => []);
    if (![2, 3].includes(files.length)) {
      throw new Error(t('This lesson link is cut off or too long. Ask for a new one.'));
    }
    await take(files, link);
  }

  /** @param {File} file */
  async function textOf(file) {
    if (file.size > 2 * bytesMost) throw new Error(`${file.name}: ${t('This lesson is too long')}.`);
    const { text, error } = host.decode(await file.arrayBuffer());
    if (error) throw new Error(`${file.name}: ${error}.`);
    if (text.includes('\uFFFD')) throw new Error(t('%s is not UTF-8. Save the file as UTF-8.', file.name));
    if (!/^--\s+\w+\s+--/m.test(text)) throw new Error(t('%s is not a lesson file.', file.name));
    return text;
  }

  /**
   * Shows the files of a draft that an earlier version's lesson recorder has left in this browser.
   * @param {string} key
   */
  function recordedDraft(key) {
    /** @type {string[]} */
    const files = JSON.parse(remembered(key) || '[]');
    files[0] &&= host.pinLesson(files[0], '');
    const boxes = ['lesson.txt', 'lesson-texts.txt'].map((name, i) => element('div', { className: 'linkbox' },
      element('textarea', { readOnly: true, rows: 4, ariaLabel: name }, files[i]),
      button(name, () => host.save(new Blob([files[i]]), name))));
    return files.some(Boolean) && [element('p', {}, t('Download the lesson that you recorded:')), boxes];
  }

  function chooseFiles() {
    const files = ['', ''];
    const status = element('p', { role: 'status' });
    const wrong = element('p', { className: 'wrong', role: 'alert' });
    const chooser = element('input', { type: 'file', multiple: true, accept: '.txt', hidden: true });

    /** @param {File[]} chosen */
    async function add(chosen) {
      for (const text of await Promise.all(chosen.map(textOf))) files[/^--\s+start\s+--/m.test(text) ? 0 : 1] = text;
      if (files.includes('')) {
        status.textContent = files[0] ? t('Now choose the file with its text.')
          : t('Now choose the file with its run.');
        return;
      }
      status.textContent = '';
      const stored = [...files, currentDefaults];
      await take(stored, '#own=' + await pack(stored));
      close();
    }
    chooser.onchange = () => {
      wrong.textContent = '';
      add([...chooser.files ?? []]).catch(error => { wrong.textContent = error.message; });
      chooser.value = ''; // so that a corrected file can be chosen again
    };
    dialog(t('Open a lesson file'), note(t('A lesson is two files, one with its run and one with its text.')),
      recordedDraft('draft'), recordedDraft('draft.before'), status, wrong, chooser,
      foot(button(t('Open files'), () => chooser.click(), main), button(t('Close'), close)));
  }

  return { edit: chooseFiles, own: openLink, read };
}
