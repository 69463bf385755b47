// SPDX-License-Identifier: Apache-2.0
// Uses over time, as bars.

import { DAY, count, day, number } from '../model/text.js';
import { tags } from './tags.js';

const { div, figcaption, figure, rect, span, svg, title } = tags;

const MAX_BARS = 92;
const HEIGHT = 100;

/** `days` has a count for each midnight. In a long period, a bar stands for several days. */
export function chart(days, start, end) {
  const first = Math.floor(Math.min(start, ...days.keys()) / DAY) * DAY;
  const last = Math.max(first, end, ...days.keys());
  const width = Math.ceil((last - first + 1) / DAY / MAX_BARS) * DAY;
  const sums = Array(Math.floor((last - first) / width) + 1).fill(0);
  days.forEach((uses, time) => (sums[Math.floor((time - first) / width)] += uses));
  const most = Math.max(...sums);
  const total = count(sums.reduce((sum, uses) => sum + uses), 'use');
  const unit = width === DAY ? 'a day' : `in ${width / DAY} days`;
  const summary = `${total}, at most ${number(most)} ${unit}`;
  const bars = sums.map((uses, index) => {
    const height = uses ? Math.max(4, (HEIGHT * uses) / most) : 1.5;
    const place = { x: index + 0.12, y: HEIGHT - height, width: 0.76, height };
    const tip = title(`${day(first + index * width)}: ${count(uses, 'use')}`);
    return rect({ ...place, class: uses ? undefined : 'none' }, tip);
  });
  const frame = { viewBox: `0 0 ${sums.length} ${HEIGHT}`, preserveAspectRatio: 'none' };
  return figure(
    { class: 'chart' },
    svg({ ...frame, role: 'img', 'aria-label': summary }, bars),
    figcaption(span(day(first)), div(summary), span(day(last))),
  );
}
