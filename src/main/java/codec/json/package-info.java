/**
 * Converts objects to JSON and back. Solutions use it through {@link codec.Codec}, and labrpc calls
 * it for every message.
 *
 * <p>Reading order: {@link codec.json.Json}, then {@code TypeAnalyzer} (which types can be
 * serialized), {@code StructAdapter}, {@code TaggedAdapter} with {@code RegisteredTypes}, and
 * {@code Adapters}. {@code EncodedElements} is a cache that only affects speed.
 */
@NullMarked
package codec.json;

import org.jspecify.annotations.NullMarked;
