/**
 * Serializes data for the network and the disk. This package replaces the course's labgob.
 *
 * <p>Use {@link codec.Codec#encode} and {@link codec.Codec#decode} to persist state, and {@link
 * codec.Codec#register} to register the types of your commands. The implementation is in {@link
 * codec.json}.
 */
@NullMarked
package codec;

import org.jspecify.annotations.NullMarked;
