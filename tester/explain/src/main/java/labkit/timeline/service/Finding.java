package labkit.timeline.service;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the monitors found wrong with an operation's result.
 *
 * @param operation its position in call order
 * @param server the server that gave the wrong reply; -1 if the clerk drew the wrong conclusion
 * @param reply that reply in a word or two
 * @param sentences what is wrong, and then why
 * @param indexes the log indexes involved, most important first
 * @param restore the snapshot that is blamed, if any
 */
public record Finding(
    int operation,
    int server,
    String reply,
    List<String> sentences,
    List<Integer> indexes,
    @Nullable Restore restore) {}
