// SPDX-License-Identifier: Apache-2.0
// The place in the console. It stands behind the "#", filters too, so that Back and Reload work.

import { useEffect, useState } from '/lib/hooks.js';
import { query, takeSecret } from '../model/api.js';

export const href = (path, parameters = {}) => `#/${path}${query(parameters)}`;

export function go(path, parameters) {
  location.hash = href(path, parameters);
}

function current() {
  const [, path, search] = /^#?\/?([^?]*)(.*)$/s.exec(location.hash);
  const [page, ...rest] = path.split('/');
  return {
    page,
    subject: rest.join('/'),
    parameters: Object.fromEntries(new URLSearchParams(search)),
  };
}

export function useRoute() {
  const [route, setRoute] = useState(current);
  useEffect(() => {
    const changed = () => (takeSecret() ? location.reload() : setRoute(current()));
    addEventListener('hashchange', changed);
    changed();
    return () => removeEventListener('hashchange', changed);
  }, []);
  return route;
}
