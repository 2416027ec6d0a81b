// The start screen's list of drafts.
import { element, find } from '../site/elements.js';
import { language } from '../site/settings.js';
import { t } from '../tools/language.js';
import { askToPersist, deleteDraft, listDrafts, restoreDraft } from './store.js';

/** @typedef {ReturnType<typeof listDrafts>[number]} Draft */

/** @type {Map<string, Draft>} They keep their rows, with an Undo button, until the page is left. */
const deleted = new Map();

export function showDrafts() {
  const saved = listDrafts();
  if (saved.length > 0) askToPersist();
  for (const { id } of saved) deleted.delete(id);
  const drafts = [...saved, ...deleted.values()].sort((a, b) => b.saved - a.saved);
  find('start-drafts').hidden = drafts.length === 0;
  find('start-draft-list').replaceChildren(...drafts.map(row));
}

/** @param {Draft} draft */
function row(draft) {
  const title = draft.title || /^step (.+)/m.exec(draft.script)?.[1] || t('An etcd walkthrough');
  const isDeleted = deleted.has(draft.id);
  const verb = isDeleted ? t('Undo') : t('Delete');
  const button = element('button', { type: 'button', className: 'quiet', id: 'draft-' + draft.id }, verb);
  button.setAttribute('aria-label', `${verb}: ${title}`);
  button.onclick = () => toggle(draft);
  if (isDeleted) return element('li', {}, element('s', {}, title), element('small', {}, t('Deleted')), button);

  const date = new Date(draft.saved).toLocaleString(language(), { dateStyle: 'medium', timeStyle: 'short' });
  return element('li', {}, element('a', { href: '#draft=' + draft.id }, title), element('small', {}, date), button);
}

/** @param {Draft} draft */
function toggle(draft) {
  if (deleted.has(draft.id)) {
    restoreDraft(draft);
  } else {
    deleteDraft(draft.id);
    deleted.set(draft.id, draft);
  }
  showDrafts();
  find('draft-' + draft.id).focus();
}
