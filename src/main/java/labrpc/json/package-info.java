/**
 * Converts objects to JSON and back. Solutions use it through {@link codec.Codec}, and labrpc calls
 * it for every message.
 *
 * <p>Reading order: {@link labrpc.json.Json}, then {@code Shapes} (which types can be serialized),
 * {@code StructAdapter}, {@code OpenAdapter} with {@code RegisteredTypes}, and {@code Adapters}.
 */
@NullMarked
package labrpc.json;

import org.jspecify.annotations.NullMarked;
