// What every page runs before it is painted, so that no other theme, language or screen flashes.
import { chooseScreen } from '../first-screen/entry.js';
import { isSingleFile } from './files.js';
import { forwardTo, lessonPageOf, pageOf } from './forward.js';
import { attachHeader } from './header.js';
import {
  language, onLanguage, pageTranslations, recall, remember, showLanguage, showTheme, supportedLanguage, t,
} from './settings.js';
import { textsOf, translateTexts } from './texts.js';

const html = document.documentElement;
const hasFixedLanguage = html.hasAttribute('data-fixed-language');

function applySettings() {
  showTheme(recall('theme'));
  if (!hasFixedLanguage) showLanguage(supportedLanguage(recall('language')));
}

// The simulator translates its own markup, except for the site's header inside it.
function translatePage() {
  const parts = [html, ...document.querySelectorAll('.app .site-header')];
  const texts = parts.flatMap(part => textsOf(part, '.app, .fatal, .bar, .g-columns[lang]'));
  const apply = () => translateTexts(texts, pageTranslations());
  onLanguage(apply);
  apply();
}

// The simulator's modules cannot say this themselves, because they do not load from a file.
function explainFileURL() {
  document.getElementById('fatal')?.removeAttribute('hidden');
  document.getElementById('fatal-text')?.append(t('Browsers do not run this page from a file.'), ' ',
    t('Run “etcdscope serve”, or put this folder on a web server.'));
}

function start() {
  if (location.protocol === 'file:' && !isSingleFile) explainFileURL();
  if (!hasFixedLanguage) translatePage();
  attachHeader();
}

forwardTo(pageOf(location.hash) || lessonPageOf(location.hash));
addEventListener('popstate', event => {
  if (forwardTo(pageOf(location.hash))) event.stopImmediatePropagation();
});

// Someone who arrives at a translation of the guide stays in that language on the other pages.
if (hasFixedLanguage && language() !== 'en' && !recall('language')) remember('language', language());
applySettings();
chooseScreen();
addEventListener('pageshow', event => {
  if (event.persisted) applySettings();
});

if (document.readyState === 'loading') document.addEventListener('readystatechange', start, { once: true });
else start();
