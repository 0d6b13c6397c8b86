/**
 * `Date.parse` for handlers. A text without a zone is in UTC. The standard defines only the ISO format and leaves the
 * rest to each engine, so this accepts the usual formats itself, and no others.
 */
const monthNames = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');

/** In hours. These are the names in RFC 2822. */
const zoneOffsets: Record<string, number> = {
  est: -5,
  edt: -4,
  cst: -6,
  cdt: -5,
  mst: -7,
  mdt: -6,
  pst: -8,
  pdt: -7,
};

const weekday = String.raw`(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?`;
const monthName = String.raw`(?<month>${monthNames.join('|')})[a-z]*\.?`;
const dayFormats = [
  // 2026-01-15, 2026/1/15, 2026-01 and 2026
  String.raw`(?<year>\d{4}|[+-]\d{6})(?:[-/.](?<month>\d\d?)(?:[-/.](?<day>\d\d?))?)?`,
  // 1/15/2026
  String.raw`(?<month>\d\d?)[-/.](?<day>\d\d?)[-/.](?<year>\d{4})`,
  // Thu Jan 15 2026, January 15, 2026 and January 2026
  String.raw`${weekday}${monthName},? (?:(?<day>\d\d?),? )?(?<year>\d{4,6})`,
  // Thu, 15 Jan 2026 and 15-Jan-2026
  String.raw`${weekday}(?<day>\d\d?)[ -]${monthName},?[ -](?<year>\d{4,6})`,
];
const time = String.raw`(?:t|,? )(?<hour>\d\d?):(?<minute>\d\d?)(?::(?<second>\d\d?)(?:\.(?<fraction>\d+))?)?(?: ?(?<half>am|pm))?`;
const zoneName = String.raw` ?(?:z|utc?|gmt|(?<zone>${Object.keys(zoneOffsets).join('|')}))`;
// Without a time or a zone's name before it, the "-15" of a day would pass for an offset.
const offset = String.raw`(?<=[:a-z].*) ?(?<sign>[+-])(?<offsetHours>\d\d?)(?::?(?<offsetMinutes>\d\d))?`;
const comment = String.raw` \(.*\)`;
const formats = dayFormats.map(
  (day) => new RegExp(`^${day}(?:${time})?(?:${zoneName})?(?:${offset})?(?:${comment})?$`),
);

type Fields = Record<string, string | undefined>;

/** Milliseconds since 1970, or NaN. */
export function parseDate(text: string): number {
  const plain = text.trim().toLowerCase().replace(/\s+/g, ' ');
  for (const format of formats) {
    const fields = format.exec(plain)?.groups;
    if (fields) return new Date(startOfDay(fields) + timeOfDay(fields) - offsetOf(fields)).getTime();
  }
  return NaN;
}

/** As in V8, 30 February is in March. */
function startOfDay({ year, month = '1', day = '1' }: Fields): number {
  const monthIndex = monthNames.includes(month) ? monthNames.indexOf(month) : Number(month) - 1;
  if (monthIndex < 0 || monthIndex > 11 || Number(day) < 1 || Number(day) > 31) return NaN;
  // `Date.UTC` would take the year 0026 for 1926.
  return new Date(0).setUTCFullYear(Number(year), monthIndex, Number(day));
}

function timeOfDay({ hour = '0', minute = '0', second = '0', fraction = '', half }: Fields): number {
  if (Number(minute) > 59 || Number(second) > 59 || (half && Number(hour) > 12)) return NaN;
  const hours = half ? (Number(hour) % 12) + (half === 'pm' ? 12 : 0) : Number(hour);
  const milliseconds = Number(fraction.padEnd(3, '0').slice(0, 3));
  const total = Date.UTC(1970, 0, 1, hours, Number(minute), Number(second), milliseconds);
  return total > 86_400_000 ? NaN : total;
}

function offsetOf({ zone = '', sign, offsetHours = '0', offsetMinutes = '0' }: Fields): number {
  if (Number(offsetHours) > 23 || Number(offsetMinutes) > 59) return NaN;
  const minutes = (Number(offsetHours) * 60 + Number(offsetMinutes)) * (sign === '-' ? -1 : 1);
  return ((zoneOffsets[zone] ?? 0) * 60 + minutes) * 60_000;
}
