'use strict';
(() => {
  const by = id => document.getElementById(id);
  const [search, attention, zone, live, none, menu, saved] = ['search', 'attention', 'zone', 'live', 'none', 'menu', 'saved'].map(by);
  const main = document.querySelector('main');
  const title = document.title;
  const isPressed = button => button.getAttribute('aria-pressed') === 'true';
  const parse = html => new DOMParser().parseFromString(html, 'text/html');

  // A saved report counts from its own time. A live page follows the dashboard's clock, by which its verdicts are made.
  const [madeAt, loadedAt] = [Number(document.body.dataset.now), Date.now()];
  const clock = () => saved ? madeAt : madeAt + Date.now() - loadedAt;
  const form = {year: 'numeric', month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit'};
  const [local, zoned, utc] = [{}, {timeZoneName: 'short'}, {timeZone: 'UTC', timeZoneName: 'short'}]
    .map(more => new Intl.DateTimeFormat('en-GB', {...form, ...more}));
  const distance = new Intl.RelativeTimeFormat('en', {numeric: 'always'});
  const units = [['year', 31557600], ['day', 86400], ['hour', 3600], ['minute', 60], ['second', 1]];

  function far(date) {
    const seconds = (date - clock()) / 1000;
    // From two of a unit on: 'in 36 hours' says more than 'in 1 day'.
    const [unit, size] = units.find(([, size]) => Math.abs(seconds) >= 2 * size) || units.at(-1);
    const count = unit === 'year' ? Math.round(seconds / size * 10) / 10 : Math.trunc(seconds / size);
    return count === 0 ? 'just now' : distance.format(count, unit);
  }

  function showTimes(root) {
    const chosen = isPressed(zone) ? utc : local;
    for (const time of root.querySelectorAll('time')) {
      const date = new Date(time.dateTime);
      const text = 'r' in time.dataset ? far(date) : chosen.format(date);
      if (time.textContent !== text) time.textContent = text;
      time.title ||= zoned.format(date) + ' = ' + utc.format(date);
    }
  }

  // Search and filter hide what they do not mean. A machine's link has its full name.
  function filter() {
    const words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
    const isActive = words.length > 0 || isPressed(attention);
    let shown = 0;
    for (const item of main.querySelectorAll('[data-i], section > dl')) {
      const text = `${item.textContent} ${item.hash ?? ''}`.toLowerCase();
      item.hidden = isPressed(attention) && !('bad' in item.dataset) || !words.every(word => text.includes(word));
      shown += !item.hidden;
    }
    for (const section of main.querySelectorAll('section:not(#summary)'))
      section.hidden = isActive && !section.querySelector('[data-i]:not([hidden]), :scope > dl:not([hidden]), .missing');
    none.hidden = shown > 0 || !isActive;
  }

  // The order that the reader chose for each table. It outlasts updates.
  const orders = new Map();
  const collator = new Intl.Collator('en', {numeric: true});
  const sortKey = cell => cell.querySelector('data')?.value ?? cell.querySelector('time')?.dateTime ?? cell.textContent;

  function arrange(table) {
    const [headers, rows, order] = [[...table.rows[0].cells], [...table.tBodies[0].rows], orders.get(table.id)];
    for (const [column, header] of headers.entries()) {
      // Narrow screens show each cell with its label.
      for (const row of rows) row.cells[column].dataset.label = header.textContent;
      header.removeAttribute('aria-sort');
      if (header.textContent !== order?.label) continue;
      header.setAttribute('aria-sort', order.sign > 0 ? 'ascending' : 'descending');
      rows.sort((one, other) => order.sign * collator.compare(sortKey(one.cells[column]), sortKey(other.cells[column])));
      table.tBodies[0].append(...rows);
    }
  }

  function sort(header) {
    const table = header.closest('table');
    orders.set(table.id, {label: header.textContent, sign: header.getAttribute('aria-sort') === 'ascending' ? -1 : 1});
    arrange(table);
  }

  async function copy(button) {
    const code = button.previousElementSibling;
    try {
      await navigator.clipboard.writeText(code.textContent);
      button.dataset.said = 'Copied';
    } catch {
      // Browsers keep the clipboard from a report that is served over plain HTTP.
      getSelection().selectAllChildren(code);
      button.dataset.said = document.execCommand('copy') ? 'Copied' : 'Selected';
    }
    setTimeout(() => delete button.dataset.said, 2000);
  }

  // Makes one element like another one, and leaves alone what is the same: focus and selected text stay.
  function become(old, now) {
    if (old.nodeType !== Node.ELEMENT_NODE) {
      if (old.data !== now.data) old.data = now.data;
      return;
    }
    for (const {name} of [...old.attributes])
      if (!now.hasAttribute(name) && name !== 'data-said' && name !== 'hidden') old.removeAttribute(name);
    for (const {name, value} of now.attributes)
      if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    const named = new Map([...old.children].filter(child => child.id).map(child => [child.id, child]));
    let at = old.firstChild;
    for (const child of [...now.childNodes]) {
      const same = child.id ? named.get(child.id) : at && at.nodeName === child.nodeName && !at.id ? at : null;
      if (same?.nodeName !== child.nodeName) {
        old.insertBefore(child, at);
        continue;
      }
      if (same === at) at = at.nextSibling;
      else old.insertBefore(same, at);
      become(same, child);
    }
    while (at) {
      const next = at.nextSibling;
      at.remove();
      at = next;
    }
  }

  // The address is behind the #, so the same links work in a file.
  const address = () => location.hash.replace(/^#\/?|\/$/g, '');
  let shownAddress;

  function show(page) {
    page.querySelectorAll('table').forEach(arrange);
    showTimes(page);
    const isNew = shownAddress !== address();
    shownAddress = address();
    if (isNew) {
      main.replaceChildren();
      search.value = history.state?.search ?? '';
      attention.setAttribute('aria-pressed', history.state?.attention ?? false);
    }
    become(main, page);
    filter();
    for (const link of menu.children) link.setAttribute('aria-current', link.hash === '#/' + shownAddress.split('/')[0] && 'page');
    if (!isNew) return;
    document.title = shownAddress ? `${main.querySelector('h1').textContent} · ${title}` : title;
    menu.querySelector('[aria-current=page]')?.scrollIntoView({block: 'nearest', inline: 'center'});
    main.focus({preventScroll: true});
    scrollTo(0, history.state?.top ?? 0);
  }

  // Back and reload return to the same place, with the same search.
  function remember() {
    if (shownAddress === address()) history.replaceState({top: scrollY, search: search.value, attention: isPressed(attention)}, '');
  }

  let revision;
  let timer;
  let questions = 0;

  async function follow() {
    clearTimeout(timer);
    const [question, page] = [++questions, address()];
    const query = new URLSearchParams({page, since: page === shownAddress ? revision : ''});
    let answer, html;
    try {
      answer = await fetch('/changes?' + query, {cache: 'no-store', signal: AbortSignal.timeout(10000)});
      html = await answer.text();
    } catch {
      answer = null;
    }
    // The reader has gone on to another page.
    if (question !== questions) return;
    timer = setTimeout(follow, document.hidden ? 15000 : 1000);
    if (answer?.status === 200 && page === address()) {
      const changed = parse(html);
      revision = answer.headers.get('Daytwo-Revision');
      become(menu, changed.getElementById('menu'));
      show(changed.querySelector('main'));
    }
    const state = connection(answer);
    if (live.textContent !== state) live.textContent = state;
    live.className = answer?.ok ? 'on' : 'lost';
  }

  function connection(answer) {
    if (answer?.ok) return 'Live';
    if (answer?.status === 401) return 'The dashboard was restarted. Reload this page.';
    return 'The dashboard does not answer. This page may be outdated.';
  }

  async function savedPages() {
    if (!saved.dataset.gzip) return saved.content;
    const bytes = Uint8Array.from(atob(saved.dataset.gzip), letter => letter.charCodeAt(0));
    return parse(await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text());
  }

  async function browse() {
    const all = [main.cloneNode(true), ...(await savedPages()).querySelectorAll('main')];
    const pages = new Map(all.map(page => [page.dataset.page, page]));
    const turn = () => show((pages.get(address()) ?? pages.get('unknown')).cloneNode(true));
    addEventListener('hashchange', turn);
    turn();
  }

  const toggle = (button, then) => button.addEventListener('click', () => {
    button.setAttribute('aria-pressed', !isPressed(button));
    then();
  });
  toggle(attention, filter);
  toggle(zone, () => showTimes(document));
  search.addEventListener('input', filter);
  main.addEventListener('click', ({target}) => {
    if (target.matches('th button')) sort(target.parentElement);
    if (target.matches('.command button')) copy(target);
  });
  document.addEventListener('keydown', event => {
    if (event.key === '/' && document.activeElement !== search) {
      event.preventDefault();
      search.focus();
    } else if (event.key === 'Escape' && document.activeElement === search) {
      search.value = '';
      filter();
    }
  });
  history.scrollRestoration = 'manual';
  for (const type of ['click', 'scrollend', 'input']) addEventListener(type, remember);

  showTimes(document);
  if (saved) {
    browse();
    return;
  }
  if (address()) main.replaceChildren();
  setInterval(() => document.hidden || showTimes(main), 2000);
  addEventListener('hashchange', follow);
  document.addEventListener('visibilitychange', () => document.hidden || follow());
  follow();
})();
