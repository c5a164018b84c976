'use strict';

/** The server answers every second. Without an answer for so many milliseconds the page is stale. */
const MAX_SILENCE = 4000;

const NO_USAGE = {revision: 0, problem: 'measuring', period: 0, nodes: [], services: [], volumes: [], history: []};

let board = null;
let received = 0;

/** Why the last request failed; empty if it did not. */
let failure = '';

/** The nodes by name, and the problems by the name of what they are about. */
let nodesByName = new Map();
let problemsOf = new Map();

/** A node through which the ports of the routing mesh can be reached. */
let entryNode;

let usage = NO_USAGE;
let used = {nodes: new Map(), services: new Map(), volumes: new Map()};

function setBoard(next) {
  board = next;
  nodesByName = new Map(board.nodes.map(node => [node.name, node]));
  problemsOf = new Map();
  board.problems.forEach(problem => problem.subjects.forEach(name => problemsOf.set(name, [...problemsOf.get(name) ?? [], problem])));
  entryNode = board.nodes.filter(node => look(node) === 'ready' && node.address)
    .reduce((best, node) => best && natural(best.name, node.name) < 0 ? best : node, undefined);
}

function setUsage(next) {
  const byName = rows => new Map(rows.map(row => [row.name, row]));
  usage = next;
  used = {nodes: byName(usage.nodes), services: byName(usage.services), volumes: byName(usage.volumes)};
}

async function ask(path, timeout) {
  const answer = await fetch(path, {signal: AbortSignal.timeout(timeout)});
  if (!answer.ok) throw Object.assign(new Error((await answer.text()).trim()), {status: answer.status});
  return answer.json();
}

const wanted = () => byId('find').value.trim().toLowerCase();
const matching = (entries, text) => wanted() ? entries.filter(entry => text(entry).toLowerCase().includes(wanted())) : entries;

// ---- summary ----

/** Why what the page shows may no longer be true; empty while it is live. */
function staleReason() {
  if (failure) return failure;
  if (Date.now() - received > MAX_SILENCE) return 'belt dashboard is not responding';
  return board.outage ? board.problems[0].what : '';
}

let shownReason = '';

function showAge() {
  const reason = staleReason();
  const note = reason ? `Not live: ${reason}. The last data is from ${time(board.at)}.` : '';
  document.body.classList.toggle('stale', Boolean(reason));
  setText(byId('age'), reason ? `stale since ${time(board.at)}` : 'live');
  byId('age').classList.toggle('old', Boolean(reason));
  for (const element of [byId('stale'), byId('details-stale')]) {
    setText(element, note);
    element.hidden = !note;
  }
  const title = (reason ? 'stale · ' : board.problems.some(each => each.severe) ? '✗ ' : '') + board.cluster + ' · belt';
  if (document.title !== title) document.title = title;
  if (reason !== shownReason) {
    shownReason = reason;
    [showSummary, showProblems, showPaths].forEach(each => each());
  }
}

function showSummary() {
  setText(byId('cluster'), board.cluster);
  const managers = board.nodes.filter(each => each.manager);
  const leader = managers.find(each => each.manager === 'leader');
  const down = board.nodes.filter(each => each.sign === 'down').length;
  const impaired = board.nodes.filter(each => each.sign === 'impaired').length;
  const {running, desired} = board;
  update(byId('facts'), [
    make('li', '', `leader ${staleReason() ? 'unknown' : leader ? leader.name : 'none'} of ${count(managers.length, 'manager')}`),
    make('li', down || impaired ? 'bad' : '', count(board.nodes.length, 'node') + (down ? `, ${down} down` : '') + (impaired ? `, ${impaired} impaired` : '')),
    make('li', running < desired ? 'notice' : '', `${grouped(running)} of ${count(desired, 'task')} running`)]);
}

/** Links to the services and nodes with this name. */
function subjectLinks(name, text) {
  const node = nodesByName.get(name);
  return [
    ...board.services.some(each => each.name === name) ? [link(text, {service: name})] : [],
    ...node ? [link(text, {id: node.id})] : []];
}

function showProblems() {
  const rows = board.problems.slice(0, limit('problems', 8)).map(problem => keyed(problem.command, make('li', '',
    make(problem.severe ? 'strong' : 'span', problem.severe ? 'bad' : 'notice', problem.what),
    problem.why ? `: ${problem.why} ` : ' ',
    make('code', '', problem.command),
    ...problem.subjects.slice(0, 3).flatMap(name => subjectLinks(name, problem.subjects.length > 1 ? name : 'details')))));
  update(byId('problems-more'), moreButton('problems', board.problems.length - rows.length));
  if (!rows.length) rows.push(staleReason() ? make('li', 'dim', 'Unknown: the data is stale.') : make('li', 'good', '✓ No problems found.'));
  update(byId('problems'), rows);
}

// ---- the map of nodes ----

/** Up to so many nodes are shown with their names. */
const FEW = 40;

const cells = new Map();
let laidOut = '';

/** The place of each node's id in the order of names, which is slow to compute for thousands. */
let ranks = new Map();

let chosenGroup = null;

function groupLabel() {
  return chosenGroup === null ? board.group : chosenGroup;
}

function showGroups() {
  const labels = new Set();
  board.nodes.forEach(node => Object.keys(node.labels).forEach(label => labels.add(label)));
  const names = ['', ...[...labels].sort(natural)];
  const select = byId('group');
  if (select.dataset.names !== names.join('\n')) {
    select.dataset.names = names.join('\n');
    select.replaceChildren(...names.map(name => {
      const option = make('option', '', name || 'nothing');
      option.value = name;
      return option;
    }));
  }
  select.value = groupLabel();
}

const troubles = node => (problemsOf.get(node.name) ?? []).filter(problem => problem.severe);

/** The class of its cell. A node that answers is not green while a problem names it. */
const look = node => node.sign === 'ready' && troubles(node).length ? 'impaired' : node.sign;

const stateOf = node => node.sign === 'unknown' ? 'no status yet' : look(node) === node.sign ? node.sign : 'has a problem';

const describe = node => [
  `${node.name}: ${stateOf(node)}`,
  node.why,
  ...node.why ? [] : troubles(node).map(problem => problem.what),
  node.address,
  node.manager && (node.manager === 'leader' ? 'leader' : `manager, ${node.manager}`),
  node.sign !== 'down' && count(node.running, 'task'),
  Object.entries(node.labels).map(([name, value]) => `${name}=${value}`).join(' '),
].filter(Boolean).join(' · ');

function layOutMap() {
  const label = groupLabel();
  const groups = new Map();
  const valueOf = node => label ? node.labels[label] || '' : '';
  const sorted = [...board.nodes].sort((a, b) => natural(a.name, b.name));
  ranks = new Map(sorted.map((node, index) => [node.id, index]));
  sorted.forEach(node => {
    const value = valueOf(node);
    if (!groups.has(value)) groups.set(value, []);
    groups.get(value).push(node);
  });
  cells.clear();
  const size = board.nodes.length;
  const map = byId('map');
  map.className = size <= FEW ? 'few' : size <= 600 ? '' : size <= 2000 ? 'many' : 'thousands';
  map.replaceChildren(...[...groups.keys()].sort(natural).map(value => {
    const nodes = groups.get(value);
    const name = label ? value || `no ${label}` : 'all';
    const row = make('div', 'group');
    row.setAttribute('role', 'group');
    row.setAttribute('aria-label', `${name}: ${count(nodes.length, 'node')}`);
    const heading = make('h3', '', `${name} (${nodes.length})`);
    heading.title = name;
    const inside = make('div', 'cells');
    nodes.forEach(node => {
      const cell = make('button', '', size <= FEW ? node.name : undefined);
      cell.tabIndex = cells.size ? -1 : 0;
      cell.dataset.id = node.id;
      cells.set(node.id, {cell});
      inside.append(cell);
    });
    row.append(heading, inside);
    return row;
  }));
}

function showMap() {
  const layout = groupLabel() + '\n' + board.nodes.map(node => node.id + node.name + (node.labels[groupLabel()] || '')).join('\n');
  if (layout !== laidOut) {
    laidOut = layout;
    layOutMap();
  }
  const word = wanted();
  let found = 0;
  board.nodes.forEach(node => {
    const known = cells.get(node.id);
    const text = describe(node);
    const other = !text.toLowerCase().includes(word);
    found += other ? 0 : 1;
    // a changed class or text has all cells laid out again
    const className = look(node) + (other ? ' other' : '');
    if (known.cell.className !== className) known.cell.className = className;
    if (known.text !== text) known.cell.setAttribute('aria-label', known.text = text);
  });
  foundNodes = found;
  showPointed();
}

let pointed = '';
let foundNodes = 0;

function showPointed() {
  const search = wanted() && `${foundNodes ? count(foundNodes, 'node') : 'No node'} found for “${byId('find').value.trim()}”.`;
  setText(byId('node'), cells.get(pointed)?.text
    ?? (search || 'Click a node or service to see its tasks. Use the arrow keys to move between nodes.'));
}

function point(event) {
  pointed = event.target.dataset?.id ?? pointed;
  showPointed();
}

function move(event) {
  const all = [...cells.values()].map(each => each.cell);
  const at = all.indexOf(document.activeElement);
  if (at < 0) return;
  const place = all[at].getBoundingClientRect();
  const steps = {ArrowRight: 1, ArrowLeft: -1};
  let next = null;
  if (event.key in steps) {
    next = all[at + steps[event.key]];
  } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    const way = event.key === 'ArrowDown' ? 1 : -1;
    for (let i = at + way; i >= 0 && i < all.length && !next; i += way) {
      const there = all[i].getBoundingClientRect();
      const otherRow = way * (there.top - place.top) > 1;
      if (otherRow && (way > 0 ? there.right > place.left : there.left < place.right)) next = all[i];
    }
  }
  if (next) {
    event.preventDefault();
    all[at].tabIndex = -1;
    next.tabIndex = 0;
    next.focus();
  }
}

// ---- services, nodes, volumes and routes ----

const unknown = () => make('span', 'dim', 'unknown');
const known = (amount, format) => amount === undefined ? unknown() : format(amount);
const hostAndPort = (host, port) => `${host.includes(':') ? `[${host}]` : host}:${port}`;

function showTable(id, noun, entries, text, columns, firstRows) {
  const found = matching(entries, text);
  const empty = entries.length ? `No ${noun} found for “${byId('find').value.trim()}”.` : `No ${noun}s.`;
  update(byId(id), found.length
    ? table(id, found, columns, firstRows, entry => entry.id ?? entry.name ?? entry.url)
    : [make('p', 'dim', empty)]);
}

function routeLink(route) {
  if (!/^https?:\/\/[^*]+$/.test(route.url)) return make('span', '', route.url);
  return Object.assign(make('a', '', route.url), {href: route.url, target: '_blank', rel: 'noreferrer'});
}

function portLine(port) {
  const inside = ` → ${port.target}/${port.protocol}`;
  if (!port.published) return make('span', '', `a free port${inside} on each task's node`);
  const host = port.address || (!port.host && entryNode?.address) || '*';
  const line = make('span', '', make('code', '', hostAndPort(host, port.published)), inside + (port.host ? " on each task's node" : ''));
  if (!port.host) line.title = 'open on every node';
  return line;
}

const addresses = service => [...board.routes.filter(route => route.service === service.name).map(routeLink), ...service.ports.map(portLine)];

function taskBar(service) {
  const job = service.mode.endsWith('-job');
  const done = job ? service.completed : service.running;
  const all = job ? Math.max(service.completed + service.running, service.desired) : service.desired;
  const tint = service.failing ? 'bad' : service.incomplete ? 'notice' : '';
  return make('span', tint, bar(tint, done, all, `tasks of ${service.name}`), `${grouped(done)} of ${grouped(all)}`);
}

function serviceAmount(service, name, format) {
  const measured = used.services.get(service.name);
  if (!service.running) return '';
  const some = measured?.measured && measured.measured < service.running;
  return [known(measured?.[name], format), some ? make('span', 'dim', `of ${count(measured.measured, 'task')}`) : ''];
}

/** The sizes of a service's claimed volumes. */
const volumeSizes = service => (used.services.get(service.name)?.volumes ?? []).map(name => used.volumes.get(name)?.disk);
const sum = amounts => amounts.includes(undefined) ? undefined : amounts.reduce((total, each) => total + each, 0);

function showServices() {
  const sorted = [...board.services].sort((a, b) => b.failing - a.failing || natural(a.name, b.name));
  const amount = name => service => used.services.get(service.name)?.[name];
  showTable('services', 'service', sorted, service => `${service.name} ${service.image}`, [
    {title: 'Service', content: service => link(service.name, {service: service.name})},
    {title: 'Tasks', className: 'figure', content: taskBar},
    {title: 'Addresses', className: 'text', content: service => {
      const all = addresses(service);
      return all.length > 4 ? [...all.slice(0, 3), link(`and ${all.length - 3} more`, {service: service.name})] : all;
    }},
    {title: 'CPUs', className: 'figure', amount: amount('cpu'), content: service => serviceAmount(service, 'cpu', cpus)},
    {title: 'Memory', className: 'figure', amount: amount('memory'), content: service => serviceAmount(service, 'memory', bytes)},
    {title: 'Volumes', className: 'figure', amount: service => sum(volumeSizes(service)),
      content: service => volumeSizes(service).length ? known(sum(volumeSizes(service)), bytes) : ''},
    {title: 'Update', className: 'figure', content: service => service.updateText},
    {title: 'Latest error', className: 'text dim', content: service => service.trouble ? `${time(service.troubleAt)} ${service.trouble}` : ''},
  ], 25);
}

const MEASURES = [
  {title: 'CPUs', name: 'cpu', column: 1, format: cpus},
  {title: 'Memory', name: 'memory', column: 2, format: bytes},
  {title: 'Disk', name: 'disk', column: 3, format: bytes}];

/** The last measurement may be from before the node went down. */
const usageOf = node => node.sign === 'down' ? undefined : used.nodes.get(node.id);

function share(node, name) {
  const measured = usageOf(node);
  return measured?.[name] === undefined ? undefined : measured[name] / Math.max(1, measured[`${name}Total`]);
}

function showNodes() {
  const sorted = board.nodes.map(node => ({node, rank: ranks.get(node.id) + (look(node) === 'ready' ? ranks.size : 0)}))
    .sort((a, b) => a.rank - b.rank).map(each => each.node);
  showTable('nodes', 'node', sorted, describe, [
    {title: 'Node', content: node => link(node.name, {id: node.id})},
    {title: 'State', className: 'figure', content: node => make('span', {down: 'bad', ready: ''}[look(node)] ?? 'notice', stateOf(node))},
    {title: 'Address', content: node => node.address},
    ...MEASURES.map(({title, name, format}) => ({
      title,
      className: 'figure',
      amount: node => share(node, name),
      content: node => {
        const measured = usageOf(node);
        return known(measured?.[name], amount => [
          bar(share(node, name) >= 0.9 ? 'notice' : 'used', amount, measured[`${name}Total`], `${title} of ${node.name}`),
          `${format(amount)} of ${format(measured[`${name}Total`])}`]);
      }})),
  ], 10);
}

/** The plots of a history of usage; `totalOf` gives the capacity for a measure, if there is one. */
function usagePlots(samples, totalOf) {
  return MEASURES.filter(({column}) => samples.some(sample => sample[column] >= 0)).map(({title, name, column, format}) => {
    const now = usage.problem ? -1 : samples.at(-1)[column];
    const total = totalOf(name);
    const present = now < 0 ? 'unknown' : format(now) + (total ? ` of ${format(total)}` : '');
    const summary = `${present}, peak ${format(Math.max(...samples.map(sample => sample[column])))}`;
    return plot({title, summary, samples, column, capacity: total || 0, gap: 3 * usage.period + 10});
  });
}

function showUsage() {
  const reporting = name => usage.nodes.filter(node => node[name] !== undefined);
  const silent = usage.nodes.length - reporting('cpu').length;
  setText(byId('usage-note'), usage.problem ? `No current figures: ${usage.problem}.`
    : silent ? `The totals leave out ${count(silent, 'node')} of ${grouped(usage.nodes.length)}: down, slow, or with an older beltd.` : '');
  update(byId('usage'), usagePlots(usage.history, name => sum(reporting(name).map(node => node[`${name}Total`]))));
}

const PROBLEM_TEXTS = {
  'node-down': 'its node is down',
  'disk-full': "its node's disk is almost full",
  'backup-failed': 'the last backup failed',
  'backup-overdue': 'a backup is overdue',
  'route-no-proxy': 'no proxy serves it',
  'route-no-backend': 'no task answers',
  'certificate-missing': 'it has no certificate',
  'certificate-expiring': 'its certificate expires soon',
  'service-crash-loop': 'its service keeps restarting'};

const problemColumn = {title: 'Problem', className: 'bad', content: entry => PROBLEM_TEXTS[entry.problem] ?? entry.problem};

function showRoutes() {
  byId('routes').closest('section').hidden = !board.routes.length;
  showTable('routes', 'route', board.routes, route => `${route.url} ${route.service}`, [
    {title: 'Route', content: routeLink},
    {title: 'Service', content: route => link(route.service, {service: route.service})},
    problemColumn,
  ], 25);
}

function volumeSize(volume) {
  const measured = used.volumes.get(volume.name);
  if (measured?.disk === undefined) return measured?.measuring ? make('span', 'dim', 'measuring') : unknown();
  return [bytes(measured.disk), measured.age < 60 ? '' : make('span', 'dim', ` ${count(Math.floor(measured.age / 60), 'minute')} ago`)];
}

function showVolumes() {
  byId('volumes').closest('section').hidden = !board.volumes.length;
  const sorted = [...board.volumes].sort((a, b) => !a.problem - !b.problem || natural(a.name, b.name));
  showTable('volumes', 'volume', sorted, volume => `${volume.name} ${volume.node}`, [
    {title: 'Volume', content: volume => link(volume.name, {volume: volume.name})},
    {title: 'Node', content: volume => volume.node + (volume.moving ? ' (moving)' : nodesByName.has(volume.node) ? '' : ' (removed)')},
    {title: 'Size', className: 'figure', amount: volume => used.volumes.get(volume.name)?.disk, content: volumeSize},
    {title: 'Free', className: 'figure', content: volume => known(used.volumes.get(volume.name)?.free, bytes)},
    {title: 'Last backup', content: volume => volume.backedUp ? time(volume.backedUp) : 'none'},
    problemColumn,
  ], 25);
}

// ---- the last hour, paths, events ----

function showTrend() {
  // the present is the last point, so that the charts agree with the summary
  const down = board.nodes.filter(each => each.sign === 'down').length;
  const now = Math.max(Math.floor(board.at / 1000), board.samples.at(-1)?.[0] ?? 0);
  const samples = [...board.samples, [now, board.nodes.length, down, board.running, 0]];
  const first = samples[0][0];
  setText(byId('trend-title'), now - first > 3500 ? 'Last hour' : `Since ${time(first * 1000)} (no earlier data)`);
  const level = values => `now ${grouped(values.at(-1))}, peak ${grouped(Math.max(...values))}`;
  const figure = (title, column, className, summary) => {
    const values = samples.map(sample => sample[column]);
    return plot({title, summary: Math.max(...values) ? summary(values) : 'none', samples, column, className, gap: 60});
  };
  update(byId('trend'), [
    figure('running tasks', 3, '', level),
    figure('failed tasks', 4, 'failures', values => `${grouped(sum(values))} total`),
    figure('nodes down', 2, 'failures', level)]);
}

function showPaths() {
  const paths = board.paths;
  const checked = (paths?.nodes ?? []).filter(name => nodesByName.get(name)?.sign !== 'down');
  if (staleReason() || checked.length < 2) {
    update(byId('paths'), [make('p', 'dim', staleReason() ? 'Unknown: the data is stale.'
      : board.nodes.length < 2 ? 'A single node has no paths to check.'
      : paths ? 'Not checked: fewer than two nodes answered the probes.' : 'No probe results. For a full check, run belt doctor.')]);
    return;
  }
  const closed = new Map(paths.closed.map(([from, to, state]) => [`${from}\n${to}`, state]));
  const broken = new Set(paths.closed.flatMap(([from, to]) => [from, to]));
  const nodes = checked.length <= 12 ? checked : checked.filter(each => broken.has(each)).slice(0, 12);
  const unchecked = board.nodes.length - checked.length;
  const said = closed.size ? make('p', 'bad', `✗ ${count(closed.size, 'path')} of ${paths.probed} broken`)
    : make('p', unchecked > 0 ? '' : 'good',
      `All paths between ${count(checked.length, 'node')} are open.` + (unchecked > 0 ? ` Not checked: ${count(unchecked, 'other node')}.` : ''));
  const matrix = make('table');
  const head = make('tr');
  head.append(make('td', 'dim', 'from \\ to'), ...nodes.map(each => make('th', '', each)));
  matrix.append(head, ...nodes.map(from => {
    const row = make('tr');
    const name = make('th', '', from);
    name.scope = 'row';
    row.append(name, ...nodes.map(to => {
      const state = closed.get(`${from}\n${to}`);
      const [sign, meaning] = {
        closed: ['✗', 'no packets arrive'],
        small_only: ['!', 'only small packets arrive'],
        unencrypted_only: ['e', 'encrypted traffic is dropped'],
      }[state] ?? ['·', 'open'];
      const cell = make('td', state ? 'bad' : 'good', from === to ? '' : sign);
      if (from !== to) cell.title = `${from} → ${to}: ${meaning}`;
      return cell;
    }));
    return row;
  }));
  const scroll = make('div', 'scroll');
  if (nodes.length > 1) scroll.append(matrix);
  update(byId('paths'), [said, scroll]);
}

function showEvents() {
  const rows = board.events.map(event => keyed(`${event.at} ${event.text}`,
    make('li', '', make('time', '', time(event.at)), make('span', event.text.includes('→ down') ? 'bad' : '', event.text))));
  update(byId('events'), rows.length ? rows : [make('li', 'dim', 'No recent events.')]);
}

// ---- one service, node or volume ----

/** What the dialog shows, as `{kind, name}`; null while it is closed. A node's name is its id. */
let detailed = null;

function showFacts() {
  if (!detailed) return;
  const {kind, name} = detailed;
  const service = kind === 'service' && board.services.find(each => each.name === name);
  const node = kind === 'node' && board.nodes.find(each => each.id === name);
  const volume = kind === 'volume' && board.volumes.find(each => each.name === name);
  const lines = service ? [service.image, ...addresses(service)]
    : node ? [node.address, ...troubles(node).map(problem => [make('span', 'bad', problem.what + (problem.why && `: ${problem.why}`)), ' ', make('code', '', problem.command)])]
    : volume ? [[`on ${volume.node}, size `, volumeSize(volume), ', free ', known(used.volumes.get(name)?.free, bytes)].flat(), problemColumn.content(volume)] : [];
  update(byId('details-facts'), lines.filter(Boolean).map(line => make('p', '', ...[line].flat())));
}

function explanation(details) {
  const tasks = table('tasks', details.tasks.map((task, index) => ({...task, index})), [
    {title: 'Task', content: task => task.name},
    {title: 'Node', content: task => task.node},
    {title: 'Since', className: 'figure dim', content: task => time(task.since)},
    {title: 'State', className: 'text', content: task => make('span', task.failed ? 'bad' : '', task.state)},
  ], details.tasks.length, task => task.index);
  return [
    make('p', '', details.state),
    ...details.reasons.map(reason => make('p', 'notice', reason)),
    make('p', 'dim', 'next: ', make('code', '', details.next)),
    ...details.tasks.length ? tasks : [],
    ...details.more ? [make('p', 'dim', `and ${count(details.more, 'task')} more`)] : []];
}

/** Fills a part of the dialog again and again, until the dialog closes or shows something else. */
async function keepFilled(subject, id, path, content) {
  while (subject === detailed) {
    let parts;
    try {
      parts = content(await ask(`${path}?${subject.kind}=${encodeURIComponent(subject.name)}`, 15000));
    } catch (error) {
      parts = id === 'details-body' ? [make('p', 'bad', error.status ? error.message : 'There was no answer.')] : [];
    }
    if (subject === detailed) update(byId(id), parts);
    await pause(2000);
  }
}

function openDetails(kind, name, title) {
  const subject = detailed = {kind, name};
  setText(byId('details-title'), title);
  update(byId('details-body'), kind === 'volume' ? [] : [make('p', 'dim', 'Loading…')]);
  update(byId('details-plots'), []);
  showFacts();
  if (!byId('details').open) byId('details').showModal();
  if (kind !== 'volume') keepFilled(subject, 'details-body', '/details', explanation);
  keepFilled(subject, 'details-plots', '/history',
    samples => usagePlots(samples, measure => kind === 'node' && used.nodes.get(name)?.[`${measure}Total`]));
}

function click(event) {
  const {id, service, volume, more, sort} = event.target.dataset ?? {};
  if (id) openDetails('node', id, `Node ${board.nodes.find(node => node.id === id)?.name ?? id}`);
  if (service) openDetails('service', service, `Service ${service}`);
  if (volume) openDetails('volume', volume, `Volume ${volume}`);
  if (more) extraRows.set(more, (extraRows.get(more) ?? 0) + 100);
  if (sort) sortedBy.set(sort, sortedBy.get(sort) === event.target.textContent ? '' : event.target.textContent);
  if (more || sort) show();
}

// ---- following the server ----

const pause = millis => new Promise(resume => setTimeout(resume, millis));

function show() {
  [showSummary, showAge, showProblems, showGroups, showMap, showServices, showUsage, showNodes, showVolumes, showRoutes, showTrend, showPaths,
    showEvents, showFacts].forEach(each => each());
}

async function follow() {
  for (;;) {
    try {
      // a late answer still counts: the page is marked as stale meanwhile
      const state = await ask(`/state?after=${board.revision}`, 30000);
      received = Date.now();
      failure = '';
      const measured = state.usage !== usage.revision;
      if (state.board) setBoard(state.board);
      if (measured) setUsage(await ask('/usage', 30000));
      if (state.board || measured) {
        const began = Date.now();
        show();
        received += Date.now() - began;
        await pause(250);
      }
    } catch (error) {
      failure = error.status === 403 ? 'belt dashboard was restarted; open the URL that it printed' : 'belt dashboard is not responding';
      showAge();
      await pause(1000);
    }
    showAge();
  }
}

byId('group').addEventListener('change', event => { chosenGroup = event.target.value; showMap(); });
byId('find').addEventListener('input', () => { pointed = ''; show(); });
byId('map').addEventListener('pointerover', point);
byId('map').addEventListener('focusin', point);
byId('map').addEventListener('keydown', move);
byId('details').addEventListener('close', () => { if (!byId('details').open) detailed = null; });
document.addEventListener('click', click);
document.addEventListener('visibilitychange', showAge);
document.addEventListener('keydown', event => {
  if (event.key === '/' && event.target !== byId('find')) {
    event.preventDefault();
    byId('find').focus();
  }
});

// the page comes with the state of its time
setBoard(JSON.parse(byId('first').textContent));
received = Date.now();
[showSummary, showAge, showProblems].forEach(each => each());
setInterval(showAge, 500);
// these are painted first: thousands of cells take longer
requestAnimationFrame(() => setTimeout(show));
follow();
