// Shows each scene of the saved experiments in turn, and returns what is wrong with their layout.
async language => {
  const { pieces, episodes } = await (await fetch(`${language}.first.previews.json`)).json();
  // A scene is worth showing if one of its pieces is new, apart from the digits of a value or a time.
  const seen = new Set();
  const isNew = piece => {
    const pattern = piece.replace(/(?<![nc])\d/g, '0');
    return !seen.has(pattern) && seen.add(pattern);
  };
  const scenes = episodes.flatMap(({ scenes }) => scenes.map(scene => scene.map(n => pieces[n])))
    .filter(scene => scene.filter(isNew).length > 0).map(scene => scene.join(''));
  const screen = document.querySelector('.first-screen');
  const problems = new Set();
  const slack = 1;
  let places;

  const isShown = element => element.checkVisibility({ visibilityProperty: true });
  const overlaps = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 4 * slack; // A line's box is taller than its letters.
  const holds = (box, line) => line.left >= box.left - slack && line.right <= box.right + slack &&
    line.top >= box.top - 2 * slack && line.bottom <= box.bottom + 2 * slack;

  function linesOfText() {
    const lines = [];
    const texts = document.createTreeWalker(screen, NodeFilter.SHOW_TEXT);
    for (let node; (node = texts.nextNode());) {
      if (!node.data.trim() || !isShown(node.parentElement)) continue;
      const range = document.createRange();
      range.selectNode(node);
      for (const box of range.getClientRects()) lines.push({ text: node.data, element: node.parentElement, box });
    }
    return lines;
  }

  /** Returns the two ends of a line or of a message's flight, in percent of the picture. */
  function endsOf(element) {
    const [x, y, toX, toY] = ['--x', '--y', '--to-x', '--to-y']
      .map(name => Number(getComputedStyle(element).getPropertyValue(name)));
    return [{ x, y }, { x: toX, y: toY }];
  }

  const side = ([a, b], p) => Math.sign((b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x));
  const separates = (line, [p, q]) => side(line, p) !== side(line, q);

  function checkPartition() {
    const cuts = [...screen.querySelectorAll('.fs-cut')].map(endsOf);
    for (const element of screen.querySelectorAll('.fs-link, .fs-request, .fs-message:not([data-lost])')) {
      const way = endsOf(element);
      if (cuts.some(cut => separates(cut, way) && separates(way, cut))) {
        problems.add(`${element.dataset.way} crosses the partition`);
      }
    }
  }

  function check() {
    const page = document.documentElement;
    const caption = screen.querySelector('.fs-caption').textContent;
    if (page.scrollHeight > innerHeight || page.scrollWidth > innerWidth) problems.add(`the page scrolls: ${caption}`);

    const controls = [...screen.querySelectorAll('button, a, summary')]
      .filter(control => isShown(control) && !control.closest('.fs-picture'));
    if (controls.length > 12) problems.add(`${controls.length} controls: ${caption}`);

    const now = JSON.stringify([...screen.querySelectorAll('.fs-member')].map(m => m.getBoundingClientRect()));
    places ??= now;
    if (now !== places) problems.add(`the members have moved: ${caption}`);

    const lines = linesOfText();
    const covers = [...screen.querySelectorAll('.fs-message, .fs-buttons button, .fs-finding')].filter(isShown);
    lines.forEach(({ text, element, box }, i) => {
      const frame = element.closest('button, [role=cell], .fs-client, .fs-finding, .fs-picture, .first-screen');
      if (parseFloat(getComputedStyle(element).fontSize) < 12) problems.add(`“${text}” is too small`);
      if (!holds(frame.getBoundingClientRect(), box)) problems.add(`“${text}” sticks out`);
      for (const other of lines.slice(0, i)) {
        if (other.element !== element && overlaps(box, other.box)) problems.add(`“${text}” overlaps “${other.text}”`);
      }
      for (const cover of covers.filter(cover => !cover.contains(element))) {
        if (overlaps(box, cover.getBoundingClientRect())) problems.add(`“${cover.textContent}” covers “${text}”`);
      }
    });
  }

  screen.toggleAttribute('data-playing', true);
  for (const scene of scenes) {
    screen.innerHTML = scene;
    screen.getBoundingClientRect(); // This requests the fonts that the scene needs.
    await document.fonts.ready;
    check();
    checkPartition();
  }
  return scenes.length > 50 ? [...problems].slice(0, 12) : ['too few scenes are saved'];
}
