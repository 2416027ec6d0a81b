// A lesson or drill that the teacher sends to the class. It travels as a question whose text is the lesson's address
// and title. A student who finishes answers that question, which the room accepts until the class ends.

/**
 * @typedef {{id: string, title: string}} Lesson
 * @typedef {{name: string, link: string}} SentRun
 * @typedef {{text: string, asked: number, askID: string, poll: number}} Assignment as in web/class
 * @typedef {{name: string, offered: number, finished: number[]}} Progress as in web/class
 * @typedef {Lesson & {poll: number, students: number, finished: number, names: string[]}} Tally
 */

/**
 * Returns the lesson that a question assigns, or null if it is an ordinary question.
 * @param {{text: string} | null | undefined} question
 * @returns {Lesson | null}
 */
export function assignmentOf(question) {
  const [, id, title] = /^#lesson\/([A-Z]\d+) (.+)$/.exec(question?.text ?? '') ?? [];
  return id ? { id, title } : null;
}

/** @param {Lesson} lesson */
export const questionFor = ({ id, title }) => (
  { text: `#lesson/${id} ${title}`, options: ['finished', 'not finished'], right: -1 });

/** @param {Lesson} lesson */
const resultsLink = ({ id }) => `#results=//${id}`;

/**
 * Counts, for each lesson that was sent, the students who have been in the class since and those who have finished.
 * @param {Assignment[]} assignments
 * @param {Progress[]} progress
 * @param {SentRun[]} runs where older pages put the name of a student who has finished
 * @returns {Tally[]}
 */
export const tallies = (assignments, progress, runs) => assignments.flatMap((assignment, i) => {
  const lesson = assignmentOf(assignment);
  if (!lesson) return [];
  const finishers = progress.filter(student => student.finished.includes(i));
  const names = [...finishers, ...runs.filter(run => run.link === resultsLink(lesson))].map(({ name }) => name);
  return { ...lesson, poll: assignment.poll, students: progress.filter(student => student.offered > i).length,
    finished: finishers.length, names: [...new Set(names)].filter(Boolean) };
});

/**
 * Puts the lessons' results into the class's polls and runs. A lesson that was closed before the server tracked
 * assignments has no count of the students who did not finish it.
 * @template {{question: {text: string}, counts: number[]}} Poll
 * @param {Poll[]} polls
 * @param {SentRun[]} runs
 * @param {Assignment[]} assignments
 * @param {Progress[]} progress
 * @returns {{polls: Poll[], runs: SentRun[]}}
 */
export function withLessons(polls, runs, assignments, progress) {
  const all = tallies(assignments, progress, runs);
  const named = progress.filter(({ name }) => name).flatMap(({ name, finished }) => {
    const lessons = finished.flatMap(i => assignmentOf(assignments[i]) ?? []);
    return lessons.map(lesson => ({ name, link: resultsLink(lesson) }));
  });
  return { runs: [...runs, ...named], polls: polls.map((poll, i) => {
    const tally = all.find(tally => tally.poll === i);
    if (tally) return { ...poll, counts: [tally.finished, tally.students - tally.finished] };
    return assignmentOf(poll.question) ? { ...poll, counts: poll.counts.slice(0, 1) } : poll;
  }) };
}

/**
 * Reads the list of lessons.
 * @param {string} catalog
 * @returns {(Lesson & {group: 'main' | 'drills' | 'other'})[]}
 */
export const assignable = catalog => catalog.trim().split('\n').map(line => {
  const [id, place, , topics, , , title] = line.split('\t');
  return { id, title, group: place === 'main' ? 'main' : topics === 'drills' ? 'drills' : 'other' };
});
