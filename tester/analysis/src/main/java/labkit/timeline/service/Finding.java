package labkit.timeline.service;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why an operation's result disagrees with the log.
 *
 * @param operation its position in call order
 * @param server the server that gave the wrong reply; -1 if the clerk drew the wrong conclusion
 * @param reply that reply in a word or two
 * @param sentences what is wrong, and then why
 * @param indexes the log indexes that the sentences mention, most important first
 * @param restore the snapshot that the sentences mention, if any
 */
public record Finding(
    int operation,
    int server,
    String reply,
    List<String> sentences,
    List<Integer> indexes,
    @Nullable Restore restore) {}
