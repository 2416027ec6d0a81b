// Turns the open lesson's question into a poll. Its right answer is the one that the lesson's run proved when
// `make lessons` wrote lessons/quiz/answers.txt.

/**
 * @typedef {{text: string, options: string[], right: number}} Question as in web/class; right is -1 if unknown
 *
 * @typedef {object} Host the page, as boot.js describes it
 * @property {HTMLElement} root
 * @property {string} home
 * @property {string} language
 * @property {boolean} storage
 * @property {(template: string, ...args: unknown[]) => string} translate
 * @property {(names: string[]) => Promise<string[]>} read
 * @property {(intent: string) => void} perform
 */

const questionBytesMax = 500; // as in web/class/limit.go

/**
 * Returns the question that the lesson shows, if any. The situation that it refers to goes on a line before it, because
 * students do not see the teacher's lesson.
 * @param {HTMLElement} drawer
 * @returns {Question | null}
 */
export function shownIn(drawer) {
  /** @param {string} selector */
  const texts = selector => [...drawer.querySelectorAll(selector)].map(e => e.textContent?.replaceAll('\n', ' ') ?? '');
  const [question] = texts('.question'), options = texts('.options button > span:first-of-type');
  if (drawer.hidden || !question || options.length < 2) return null;
  const text = [...texts('.observe'), question].join('\n');
  // A drill's cause depends on its variation, so its card has the answer.
  const right = Number(drawer.querySelector('[data-right]')?.getAttribute('data-right') ?? -1);
  return { text: new Blob([text]).size > questionBytesMax ? question : text, options, right };
}

/** @param {Question} question */
export function split({ text }) {
  const start = text.lastIndexOf('\n') + 1;
  return { situation: text.slice(0, start), heading: text.slice(start) };
}

/**
 * Adds the right answer to a lesson's question. It stays unknown for a lesson from the editor, and without a network.
 * @param {Host} host
 * @param {string} id
 * @param {Question} question
 * @returns {Promise<Question>}
 */
export async function withAnswer(host, id, question) {
  if (question.right >= 0) return question;
  const [answers, prose] = await host.read(['lessons/quiz/answers.txt', `lessons/${host.language}/${id}.txt`])
    .catch(() => ['', '']);
  const letter = answers.split(/\r?\n/).find(line => line.startsWith(id + ' '))?.split(' ')[1];
  /** @type {Map<string | undefined, string>} */
  const sections = Reflect.get(window, 'Nodes').parts(prose);
  const plain = (text = '') => text.replace(/[`\s]/g, '');
  // Comparing texts keeps the answer right even if the lesson shows its options in another order.
  return { ...question, right: question.options.findIndex(option => plain(option) === plain(sections.get(letter))) };
}
