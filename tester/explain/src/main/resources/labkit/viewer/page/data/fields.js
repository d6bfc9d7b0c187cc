// The real values of the fields that FIELD= recorded; see FieldData.java.

import { hasHappened, lastPosition } from './moment.js';
import { mainRun } from './run.js';

/** Enough for an object per peer, while a class with an object per request stays readable. */
const MAX_OBJECTS_PER_CLASS = 7;

export const hasFields = () => mainRun.recorded.fields.length > 0;

/**
 * A server's fields at a moment, by class: [{type, omitted, objects: [{title, rows}]}]. A class's
 * most recently changed objects come first. A row has a field's name, its value and the one before.
 *
 * @param {number} server
 * @param {Moment} moment
 */
export function fieldsAt(server, moment) {
  const { fields, stoppedMicros = Infinity } = mainRun.recorded;
  if (moment.micros >= stoppedMicros) return [];
  const rows = fields.flatMap(({ values, end, ...field }) => {
    const exists = (field.server ?? server) === server && !(end && hasHappened(end, moment));
    const position = exists ? lastPosition(values, moment) : -1;
    if (position < 0) return [];
    const title = field.object + (field.server === undefined ? ' (static)' : '');
    return [{ ...field, title, value: values[position], previous: values[position - 1] }];
  });
  /** @param {{rows: {value: FieldData.Value}[]}} object */
  const lastChange = (object) => Math.max(...object.rows.map(({ value }) => value.event));
  return [...Map.groupBy(rows, ({ type }) => type)].map(([type, ofType]) => {
    const all = [...Map.groupBy(ofType, ({ title }) => title)]
      .map(([title, own]) => ({ title, rows: own }))
      .sort((a, b) => lastChange(b) - lastChange(a));
    const objects = all.slice(0, MAX_OBJECTS_PER_CLASS);
    return { type, objects, omitted: all.length - objects.length };
  });
}
