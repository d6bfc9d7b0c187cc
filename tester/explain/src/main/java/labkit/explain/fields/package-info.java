/**
 * Chooses the fields that {@code FIELD=} names ({@link labkit.explain.fields.FieldSelection}), and
 * prints their changes ({@link labkit.explain.fields.FieldReport}). The recorder is in {@code
 * labkit.explain.code}.
 */
@NullMarked
package labkit.explain.fields;

import org.jspecify.annotations.NullMarked;
