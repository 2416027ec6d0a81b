// Shows a page in another language than English (ARCHITECTURE.md). The page goes on painting English; each text is
// looked up in a catalog as it comes, before the browser draws it. Only the values of text nodes and of a few
// attributes are written: no node is made or replaced, so a catalog cannot bring markup, and paint.js finds its nodes
// again.
'use strict';
(() => {
  // --- from text to text; internal/tidy/phrase_test.go cuts the source's texts in the same way

  const between = /( ?· ?|\. +(?=[A-Z\d]|[nca]\d|etcd\b)|; (?=want |did you mean )| (?=Type help ))/;
  const signs = ' .,:;…✓✕‖★■○';
  const joints = ['; ', ': ', ', ', ' '];
  const word = /(?:^|[ (])(?!(?:ms|rv|fsync|etcd)\b)[A-Za-z][a-z]+(?![\w/=])/g; // not n1, /pods, 5 ms, MiB, NOSPACE
  const words = text => text.match(word)?.length ?? 0;
  const longest = 300, memoMost = 5000; // characters of a sentence; sentences

  // The entries of a catalog: for each English text its translations, by plural category.
  function parse(source) {
    const entries = new Map();
    let english;
    for (const line of source.split(/\r?\n/)) {
      const [, category = 'other', text] = /^ {2}(?:\[(\w+)\] )?(.*)/.exec(line) || [];
      if (text) entries.set(english, { ...entries.get(english), [category]: text }); else english = line;
    }
    return entries;
  }

  // What stands in a text between the fixed parts of a pattern; null if they are not all there.
  function captures(parts, text) {
    if (!text.startsWith(parts[0]) || !text.endsWith(parts.at(-1))) return null;
    const list = [];
    for (let i = 1, from = parts[0].length; i < parts.length; i++) {
      const to = i === parts.length - 1 ? text.length - parts[i].length : text.indexOf(parts[i], from);
      if (to < from) return null;
      list.push(text.slice(from, to));
      from = to + parts[i].length;
    }
    return list;
  }

  class Catalog {
    memo = new Map();

    constructor(source) {
      this.entries = parse(source);
      this.language = this.entries.get('@language').other;
      this.direction = this.entries.get('@direction').other;
      this.plurals = new Intl.PluralRules(this.language);
      // A pattern that is sure says enough to be believed even if what stands in its holes is unknown.
      this.patterns = [...this.entries].filter(([english]) => english.includes('{}')).map(([english, forms]) => ({
        parts: english.split('{}'), forms, size: english.replaceAll('{}', '').length,
        sure: words(english) > 2 || /^\w.*: \{\}/.test(english),
      })).sort((a, b) => b.size - a.size);
    }

    // A text, sentence by sentence; one that is unknown stays English.
    translate(text) {
      if (!words(text)) return text;
      if (this.memo.size > memoMost) this.memo.clear();
      return text.replace(/\n +/g, ' ').split(between)
        .map((part, i) => i % 2 ? part : this.known(part) ?? this.known(part, true) ?? part).join('');
    }

    // A line of the console, by its class. Only the simulator's own words are translated, which are told by their form.
    line(kind, text) {
      if (/^(error|warning|usage|sh|jq)\b/i.test(text)) return text; // a program's
      if (kind === 'err') return text.split('\n').map(line => this.mistake(line)).join('\n');
      if (/\n| …$/.test(text)) return text; // what Tab offers
      return kind === 'info' ? this.note(text) : kind === 'text' ? this.help(text) : text;
    }

    // Before an answer stands "c1 · get a · acknowledged: 1, revision 7 · exit code 1", with a command and a value.
    note(text) {
      if (!/^c\d+ · /.test(text)) return this.translate(text);
      return text.replace(/(?<= · )((acknowledged|failed|indeterminate)(?=$|: | · )|exit code \d+$)/g,
        part => this.translate(part));
    }

    // Sentences, branches and the heading of a list of commands; not usage, examples or metrics.
    help(text) {
      return text.replace(/^[A-Z].*\.$|^[a-z, ]+(?=: )|^branch \d.*?(?=$| \(shown\)$)|(?<=^branch .*\()shown(?=\)$)/g,
        part => this.translate(part));
    }

    // What a program writes to standard error has the same class as a mistake or a refusal ("crash n1: n1 is down.").
    mistake(text) {
      if (/^(line \d+, column|(measure|metrics) takes|This link) | Type help for /.test(text))
        return this.translate(text);
      if (!/^\S.*\.$/.test(text) || words(text) < 3) return text;
      const [command] = /^(?!in |\S+: want )[a-z](?:"(?:\\.|[^"\\])*"|[^"])*?: |/.exec(text);
      return command + this.translate(text.slice(command.length));
    }

    // An event is translated as a whole, or else its verb and the rest each for itself.
    event(verb, rest) {
      const whole = this.translate(verb + rest);
      return whole !== verb + rest ? whole : this.translate(verb) + (this.known(rest) ?? rest);
    }

    // A sentence or a part of one, with the signs around it; null if it is unknown. Partly known is one that fits a
    // sure pattern.
    known(text, partly = false) {
      if (text.length > longest) return null;
      const key = +partly + text;
      if (!this.memo.has(key)) {
        this.memo.set(key, null); // a pattern that is nothing but a hole would ask for ever
        let from = 0, to = text.length;
        while (from < to && signs.includes(text[from])) from++;
        while (from < to && signs.includes(text[to - 1])) to--;
        const bare = text.slice(from, to);
        const found = words(bare) ? this.exact(bare) ?? this.matched(bare, partly) ?? this.jointed(bare) : bare;
        this.memo.set(key, found === null ? null : text.slice(0, from) + found + text.slice(to));
      }
      return this.memo.get(key);
    }

    // The page begins some texts with a capital in one place and without in another.
    exact(text) {
      if (this.entries.has(text)) return this.entries.get(text).other;
      const upper = s => s[0].toUpperCase() + s.slice(1), lower = s => s[0].toLowerCase() + s.slice(1);
      const [there, back] = text === upper(text) ? [lower, upper] : [upper, lower];
      const found = this.entries.get(there(text));
      return found ? back(found.other) : null;
    }

    // A caption begins with who did it, and the same sentence in the list of events does not.
    matched(text, partly) {
      const who = /^([nca]\d+ )?/.exec(text)[0], rest = text.slice(who.length), whole = who && this.exact(rest);
      if (whole) return who + whole;
      for (const pattern of this.patterns) {
        const fixed = pattern.parts[0], values = captures(pattern.parts, fixed ? rest : text);
        const found = values && this.filled(pattern, values, partly && pattern.sure);
        if (found) return fixed ? who + found : found;
      }
      return null;
    }

    filled({ parts, forms }, values, partly) {
      const count = values.find(value => /^\d[\d,]*$/.test(value))?.replaceAll(',', '');
      let unknown = false;
      const text = (forms[this.plurals.select(+count)] ?? forms.other).replace(/\{(=?)(\d)\}/g, (_, literal, n) => {
        const value = values[n - 1] ?? '', found = literal ? value : this.known(value);
        unknown ||= found === null || literal && n === '1' && !parts[0] && /^(?!".*"$).* /.test(value);
        return found ?? value;
      });
      return unknown && !partly ? null : text;
    }

    // Known parts in a row. At a mere space one of the two has to be a name or a number: words do not keep their order.
    jointed(text) {
      for (const joint of joints) {
        for (const at of [text.indexOf(joint), text.lastIndexOf(joint)].filter(at => at > 0)) {
          const halves = [text.slice(0, at), text.slice(at + joint.length)];
          if (joint === ' ' && halves.every(words)) continue;
          if (halves.every(half => this.known(half) !== null)) return halves.map(half => this.known(half)).join(joint);
        }
      }
      return null;
    }
  }

  // --- the page

  const attributes = ['title', 'aria-label', 'placeholder', 'aria-valuetext'];
  // What people wrote, and what programs print.
  const literalTitle = '[translate=no], .revs tbody th, [data-a^="do "]:not(.sheet *, .tools *)';
  const literalText = '[translate=no], script, style, noscript, textarea, code, pre, bdi, kbd, .m, ' +
    '.revs th small:not(.quiet-text), .options span:not(.share)';
  const eventText = ':is(.ev, .causes) span';
  const ruler = document.createElement('canvas').getContext('2d');

  window.Translation = class {
    catalog = null;
    written = new WeakMap(); // of each text node and attribute that is not English now: its English
    observer = new MutationObserver(changes => this.follow(changes));

    constructor(root) { this.root = root; }

    // Shows the page by a catalog, or in English without one.
    use(source) {
      this.follow(this.observer.takeRecords());
      this.observer.disconnect();
      this.catalog = source ? new Catalog(source) : null;
      Object.assign(this.root === document.body ? document.documentElement : this.root,
        { lang: this.catalog?.language ?? 'en', dir: this.catalog?.direction ?? 'ltr' });
      this.visit(this.root);
      if (this.root === document.body) document.querySelectorAll('head title').forEach(title => this.visit(title));
      const all = { subtree: true, childList: true, characterData: true, attributeFilter: attributes };
      if (source) this.observer.observe(this.root, all);
    }

    follow(changes) {
      const come = new Set();
      for (const { type, target, attributeName, addedNodes } of changes) {
        if (type === 'childList') {
          (target.matches('p, span') ? [target] : addedNodes).forEach(node => come.add(node));
          continue;
        }
        const node = attributeName ? target.getAttributeNode(attributeName) : target;
        this.written.delete(node);
        if (node) come.add(node.parentElement?.closest('.why p, ' + eventText) ?? node);
      }
      come.forEach(node => this.visit(node));
      this.observer.takeRecords(); // what was written here is no news
    }

    english(node) { return this.written.get(node) ?? node.nodeValue; }

    translate(text) { return this.catalog?.translate(text) ?? text; }

    write(node, text) {
      if (text === node.nodeValue) return;
      this.written.set(node, this.english(node));
      node.nodeValue = text;
    }

    visit(node) {
      if (node.nodeType !== Node.ELEMENT_NODE) return this.show(node);
      attributes.filter(name => node.hasAttribute(name)).forEach(name => this.show(node.getAttributeNode(name)));
      if (node.firstChild?.localName === 'b' && node.matches(eventText)) return this.event(node);
      node.childNodes.forEach(kid => this.visit(kid));
      if (node.firstElementChild?.className === 'meant') this.explained(node);
    }

    show(node) {
      const el = node.ownerElement ?? node.parentElement, english = this.english(node);
      if (!el) return;
      const kind = !node.name && this.kindOfLine(el, english);
      if (kind) return this.write(node, this.catalog?.line(kind, english) ?? english);
      let text = this.translate(english);
      if (text !== english && (node.name ? node.name === 'title' && el.matches(literalTitle) : el.closest(literalText)))
        text = english;
      this.write(node, text);
      if (el.localName === 'text') this.fit(el, english, text);
    }

    // The class of the console's line that an element shows, or repeats for a screen reader.
    kindOfLine(el, english) {
      if (el.matches('.lines div, .last')) return el.classList[el.classList.length - 1];
      return /(^|-)live$/.test(el.id) && [...this.root.querySelectorAll('.lines :is(.out, .err)')]
        .findLast(line => line.firstChild && this.english(line.firstChild) === english)?.className;
    }

    // An event is a verb in bold and the rest.
    event({ firstChild: { firstChild: verb }, lastChild: rest }) {
      const english = [this.english(verb), this.english(rest)];
      const whole = this.catalog?.event(...english) ?? english.join('');
      const bold = [this.translate(this.english(verb)), this.english(verb), ''].find(text => whole.startsWith(text));
      this.write(verb, bold);
      this.write(rest, whole.slice(bold.length));
    }

    // A paragraph that web/page/glossary.go has cut at the words which it explains is translated as a whole, and cut
    // again where those stand now. A word that is not there any more goes unexplained.
    explained(p) {
      const nodes = [...p.childNodes].map(kid => kid.firstChild ?? kid), english = nodes.map(n => this.english(n));
      const meant = i => nodes[i]?.parentNode.className === 'meant';
      let rest = this.translate(english.join(''));
      const same = rest === english.join('');
      nodes.forEach((node, i) => {
        const wanted = this.translate(english[meant(i) ? i : i + 1] ?? '');
        let length = meant(i) ? rest.startsWith(wanted) * wanted.length : Math.max(0, rest.indexOf(wanted));
        if (same) length = english[i].length; else if (i === nodes.length - 1) length = rest.length;
        this.write(node, rest.slice(0, length));
        rest = rest.slice(length);
        if (meant(i)) node.parentNode.hidden = !length;
      });
    }

    // A drawing has made room for the English, with some to spare: what needs more is set narrower.
    fit(el, english, text) {
      el.removeAttribute('textLength');
      if (text === english) return;
      this.family ??= getComputedStyle(this.root).fontFamily;
      const weight = el.getAttribute('font-weight') ?? (el.closest('.scene') ? 400 : 600);
      ruler.font = `${weight} ${el.getAttribute('font-size') ?? 12}px ${this.family}`;
      const room = ruler.measureText(english).width + (el.closest('.scene') ? 16 : 6);
      if (ruler.measureText(text).width <= room) return;
      el.setAttribute('textLength', room);
      el.setAttribute('lengthAdjust', 'spacingAndGlyphs');
    }
  };
})();
