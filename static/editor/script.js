// The Script tab.
import { find } from '../tools/elements.js';
import { draft } from './draft.js';
import { showText, textArea } from './parts.js';

const area = textArea('', text => draft.write(text, 'script'));
find('script-panel').append(area);

export const reveal = () => showText(area, draft.script);
draft.onChange(reveal);
