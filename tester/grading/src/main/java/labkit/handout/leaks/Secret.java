package labkit.handout.leaks;

/**
 * Something that students must not receive.
 *
 * @param name how a message refers to it, such as "the withheld TestBasic4A"
 * @param otherwise what to do if students may have it after all; may be empty
 */
public record Secret(String name, String otherwise) {}
