// The dialogs in which people open, join, leave and end a class.
import { field, foot, form, linkbox, main, note } from '../nodes.js';
import { button, element } from '../site/elements.js';
import { codeLength } from './constants.js';

const codePattern = `\\s*\\w{${codeLength}}\\s*`;

/**
 * @typedef {import('./memory.js').Membership & {local?: boolean}} Membership
 *
 * @typedef {object} Classroom what these dialogs need from class.js
 * @property {() => Membership[]} taught the classes that this browser remembers teaching
 * @property {() => void} open
 * @property {(membership: Membership) => void} resume
 * @property {(membership: Membership) => void} forget
 * @property {() => void} leave
 * @property {() => void} finish ends the class for everyone
 * @property {(link: string) => string} qrSVG
 * @property {() => string} warning about a password in the run, if it has one
 * @property {() => unknown} planButton
 * @property {() => unknown[]} projector the buttons for presenting and for the notes
 * @property {(...contents: unknown[]) => void} dialog
 * @property {() => void} close
 */

/**
 * @param {import('./question.js').Host} host
 * @param {Classroom} classroom
 */
export function Entry(host, classroom) {
  const { taught, open, resume, forget, leave, finish, qrSVG, planButton, projector, dialog, close } = classroom;
  const t = host.translate;
  const done = () => button(t('Done'), close, { ...main, autofocus: true });

  /** @param {FormData} data */
  function join(data) {
    close();
    location.hash = 'class=' + String(data.get('code')).trim().toUpperCase();
  }

  /** @param {string} [wrong] why the last attempt to open a class failed */
  function opening(wrong) {
    dialog(t('Class'), wrong && element('p', { className: 'warn', role: 'alert' }, wrong),
      note(t('Open a class, and everyone who joins sees your run as you play it. They can explore on their own, ' +
        'answer your questions and send you their runs. Nobody needs an account.')),
      classroom.warning() && element('p', { className: 'warn', role: 'alert' }, classroom.warning()),
      element('div', { className: 'row', 'data-teacher-tools': '' },
        button(t('Open a class'), open, { ...main, autofocus: true }), planButton(), projector()),
      form(join, element('div', { className: 'row' }, field(t('Class code'), { name: 'code', pattern: codePattern,
        required: true, autocomplete: 'off', autocapitalize: 'characters' }), element('button', {}, t('Join')))),
      note(t('A code lets you join as a student. To return as the teacher on a new device, open your teacher link.')),
      taught().length > 0 && [element('h3', {}, t('Your classes')),
        element('ul', { className: 'sent' }, taught().map(earlier))],
      foot(button(t('Close'), close)));
  }

  /** @param {Membership} m */
  const earlier = m => element('li', {},
    element('span', {}, element('b', {}, m.code), ' ',
      new Date(m.since).toLocaleString(host.language, { dateStyle: 'medium', timeStyle: 'short' })),
    element('span', { className: 'row' },
      button(m.ended ? t('Results') : t('Return to the class'), () => { close(); resume(m); }),
      button(t('Forget'), () => forgetting(m))));

  /** @param {Membership} m */
  const forgetting = m => dialog(t('Forget this class?'),
    element('p', {}, t('This browser will lose the teacher’s key. Without the teacher link, you cannot return to the ' +
      'class or download its results.')),
    foot(button(t('Forget'), () => { forget(m); opening(); }, main),
      button(t('Cancel'), () => opening(), { autofocus: true })));

  /** @param {string} link */
  function qrCode(link) {
    const drawn = element('div', { className: 'drawn' });
    drawn.innerHTML = qrSVG(link); // The page generates this markup itself.
    return drawn;
  }

  const loopbackWarning = () => /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(host.home).hostname) &&
    element('p', { className: 'warn' },
      t('Only this computer can open this link. To let phones join, restart the server with this command. It opens ' +
        'a separate class, so use the teacher link that it prints:'),
      ' ', element('code', {}, 'etcdscope serve --classroom'));

  /** @param {string} link */
  const linkFor = link => [qrCode(link), linkbox(t, link), loopbackWarning()];

  /** @param {Membership} me */
  function invitation(me) {
    const link = host.home + (me.local === false ? 'c/' : '#class=') + me.code;
    const whoCanJoin = me.local
      ? note(t('This site has no class server, so only other tabs and windows of this browser can join. ' +
        'The class lasts as long as this page is open.'))
      : loopbackWarning() || note(t('Students can open the link, or enter the code.'));
    dialog(me.teacher ? t('Your class') : t('Class'),
      element('div', { className: 'invitation' }, element('p', { className: 'code' }, me.code),
        !me.local && qrCode(link)),
      linkbox(t, link), whoCanJoin,
      me.teacher && !me.local && note(t('A class ends after 8 hours, or 30 minutes without you, so keep this page ' +
        'open and awake during breaks. Save the teacher link to continue on another device.')),
      me.teacher && element('div', { className: 'row', 'data-teacher-tools': '' }, projector(),
        !me.local && button(t('Teacher link'), () => teacherLink(me))),
      foot(done(), me.teacher ? button(t('End the class'), ending)
        : button(t('Leave the class'), () => { close(); leave(); })));
  }

  /** @param {Membership} me */
  function teacherLink({ code, key }) {
    const link = `${host.home}#class=${code}&key=${key}`;
    dialog(t('Teacher link'),
      element('p', {}, t('Open this link on any device to continue as the teacher or to ' +
        'download the results. Anyone who has it can control the class, so keep it off the projector.')),
      element('details', {}, element('summary', {}, t('Show the link')), qrCode(link), linkbox(t, link)),
      loopbackWarning(), foot(done()));
  }

  const ending = () => dialog(t('End the class?'),
    element('p', {}, t('Students will be disconnected and cannot rejoin. Their runs and answers are kept for 30 ' +
      'days, and you can download them as a CSV file.')),
    foot(button(t('End the class'), () => { close(); finish(); }, main),
      button(t('Cancel'), close, { autofocus: true })));

  return { opening, invitation, linkFor };
}
