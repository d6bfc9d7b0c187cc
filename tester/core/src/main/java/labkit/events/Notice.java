package labkit.events;

import java.util.Locale;

/** Something to tell the user about a run, which does not affect its verdict. */
public record Notice(Level level, String text) {

  public enum Level {
    /** Probably a bug. */
    WARNING,
    /** Possibly harmless, but it may explain a failure. */
    NOTE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static Notice warning(String text) {
    return new Notice(Level.WARNING, text);
  }

  public static Notice note(String text) {
    return new Notice(Level.NOTE, text);
  }

  public String line() {
    return level.label() + ": " + text;
  }
}
