// SPDX-License-Identifier: Apache-2.0
// The frame around all pages. Start reading here.
//
// model/ asks the cluster and computes, parts/ are what pages are made of, actions/ describe the
// changes that can be made, and pages/ put them together.

import { h, render } from '/lib/preact.js';
import { useEffect, useErrorBoundary, useRef, useState } from '/lib/hooks.js';
import { get, takeSecret } from './model/api.js';
import { domainOf } from './model/names.js';
import { permissionsOf, readCaller } from './model/permissions.js';
import { Access } from './pages/access.js';
import { Approvals } from './pages/approvals.js';
import { Audit } from './pages/audit.js';
import { Evidence } from './pages/evidence.js';
import { Key } from './pages/key.js';
import { Keys } from './pages/keys.js';
import { Overview } from './pages/overview.js';
import { heading } from './parts/blocks.js';
import { ActionDialog } from './parts/dialog.js';
import { icon } from './parts/icons.js';
import { notice } from './parts/marks.js';
import { failure } from './parts/reading.js';
import { href, useRoute } from './parts/route.js';
import { Session, useSession } from './parts/session.js';
import { tags } from './parts/tags.js';

const { a, button, div, footer, header, img, main, nav, p, small, strong } = tags;

const NEWS_MS = 6000;

/** Without a quorum the permissions cannot be read, and the Overview must still open. */
const CALLER_WAIT_MS = 3000;

const PAGES = [
  { path: 'overview', title: 'Overview', view: Overview },
  { path: 'keys', title: 'Keys', view: Keys, viewOfOne: Key },
  { path: 'access', title: 'Access', view: Access },
  { path: 'approvals', title: 'Approvals', view: Approvals },
  { path: 'audit', title: 'Audit', view: Audit },
  { path: 'evidence', title: 'Evidence', view: Evidence },
];

/** The colours follow the system until this is pressed. */
function switchTheme() {
  const { dataset } = document.documentElement;
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  dataset.theme = sessionStorage.theme = (dataset.theme ?? system) === 'dark' ? 'light' : 'dark';
}

/** Production and staging must not look alike. */
function ClusterName() {
  const mayRead = useSession().may('read-cluster', '*');
  const [name, setName] = useState('');
  useEffect(() => {
    if (mayRead) {
      // The Overview says why the cluster cannot be read.
      get('/v1/cluster', {}).then(({ clusterName }) => setName(clusterName), () => setName(''));
    }
  }, [mayRead]);
  return name && p({ class: 'cluster', title: name }, name.slice(name.indexOf('/') + 1));
}

function side(open, principal) {
  const link = ({ path, title }) =>
    a({ href: href(path), 'aria-current': path === open ? 'page' : undefined }, icon(path), title);
  const domain = domainOf(principal);
  return header(
    { class: 'side' },
    div({ class: 'brand' }, img({ src: '/icon.svg', alt: '' }), 'Quorumkeep'),
    h(ClusterName),
    nav({ 'aria-label': 'Console' }, PAGES.map(link)),
    footer(
      p({ title: principal }, strong(principal.slice(domain.length)), small(domain)),
      button({ class: 'link', onClick: switchTheme }, icon('theme'), 'Switch theme'),
    ),
  );
}

/** A page that cannot be shown, as with an address that was mistyped, says why. */
function Page({ view, route }) {
  const [error, forget] = useErrorBoundary();
  useEffect(() => void (error && forget()), [route]);
  return error ? failure(error) : h(view, route);
}

function Console({ user, catalog, firstCaller, callerRequest }) {
  const [caller, setCaller] = useState(firstCaller);
  const route = useRoute();
  const [revision, setRevision] = useState(0);
  const [action, ask] = useState(null);
  const [news, setNews] = useState('');
  const content = useRef();
  const page = PAGES.find(({ path }) => path === route.page) ?? PAGES[0];
  const view = (route.subject && page.viewOfOne) || page.view;
  const place = view === Key ? route.subject : page.title;
  useEffect(() => {
    document.title = `${place} · Quorumkeep`;
    ask(null);
    content.current.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [place]);
  useEffect(() => {
    const timer = setTimeout(() => setNews(''), NEWS_MS);
    return () => clearTimeout(timer);
  }, [news]);
  useEffect(() => {
    let current = true;
    (revision ? readCaller() : callerRequest).then((read) => current && setCaller(read));
    return () => (current = false);
  }, [revision]);
  const refresh = () => setRevision((before) => before + 1);
  function onDone(text) {
    setNews(text);
    refresh();
  }
  function onClose() {
    ask(null);
    if (!action.send) {
      refresh(); // The user may have run its command.
    }
  }
  return h(
    Session.Provider,
    { value: { ...user, ...permissionsOf(caller), caller, catalog, revision, refresh, ask } },
    side(page.path, user.principal),
    main({ ref: content, tabIndex: -1 }, h(Page, { key: place, view, route })),
    action && h(ActionDialog, { action, onDone, onClose }),
    div({ class: 'news', 'aria-live': 'polite' }, news && notice('good', news)),
  );
}

const closed = (error) =>
  main(heading('Quorumkeep', 'Open the address that the command printed.'), failure(error));

async function start() {
  const [user, catalog] = await Promise.all([get('/console/session', {}), get('/console/catalog', {})]);
  const callerRequest = readCaller();
  const timeout = new Promise((resolve) => setTimeout(resolve, CALLER_WAIT_MS, {}));
  const firstCaller = await Promise.race([callerRequest, timeout]);
  return h(Console, { user, catalog, firstCaller, callerRequest });
}

takeSecret();
if (sessionStorage.theme) {
  document.documentElement.dataset.theme = sessionStorage.theme;
}
render(await start().catch(closed), document.body);
