package labkit.simulator.slicing;

import java.util.function.Predicate;

/**
 * What a failure's report suggests about its bug.
 *
 * @param failure the message and the first violation
 * @param layer accepts the names of the classes in the layer that is probably at fault
 */
public record Hints(String failure, String test, Predicate<String> layer) {}
